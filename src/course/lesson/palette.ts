import { contrast, parseHex, clampToGamut, toHex, type Oklch } from './colour.ts'

/** The minimum contrast of text with its background: https://www.w3.org/TR/WCAG22/#contrast-minimum */
const READABLE = 4.5

type Theme = 'light' | 'dark'

/**
 * For each theme, the backgrounds on which the accent is hardest to read, and how much hovering changes it. The
 * backgrounds are those of src/page/design/tokens.css.
 */
const THEMES: Record<Theme, { grounds: (hue: number) => Oklch[]; step: number }> = {
  light: {
    grounds: (h) => [
      { l: 0.93, c: 0.007, h: 255 },
      { l: 0.955, c: 0.022, h },
    ],
    step: -0.01,
  },
  dark: {
    grounds: (h) => [
      { l: 0.285, c: 0.013, h: 262 },
      { l: 0.29, c: 0.05, h },
    ],
    step: 0.01,
  },
}

/** Makes the author's colour as light or dark as links and buttons in a theme need it. */
export function fitAccentToTheme(theme: Theme, colour: Oklch): Oklch {
  const { grounds, step } = THEMES[theme]
  const isReadable = (accent: Oklch): boolean =>
    grounds(colour.h).every((ground) => contrast(accent, ground) >= READABLE)
  let accent = clampToGamut(colour)
  while (!isReadable(accent)) accent = clampToGamut({ ...colour, l: accent.l + step })
  return accent
}

const css = ({ l, c, h }: Oklch): string => `oklch(${l.toFixed(3)} ${c.toFixed(3)} ${h.toFixed(1)})`

function variables(theme: Theme, colour: Oklch): string {
  const accent = fitAccentToTheme(theme, colour)
  const { step } = THEMES[theme]
  // Hovering moves the colour away from the background. If it is already black or white, it moves back.
  const far = accent.l + 6 * step
  const hover = clampToGamut({ ...accent, l: far > 0 && far < 1 ? far : accent.l - 10 * step })
  const soft = theme === 'light' ? { l: 0.955, c: 0.022 } : { l: 0.29, c: 0.05 }
  const on = theme === 'light' ? { l: 1, c: 0, h: 0 } : { l: 0.19, c: 0.03, h: colour.h }
  const tinted = Math.min(colour.c, soft.c)
  return `--accent:${css(accent)};--accent-hover:${css(hover)};--accent-soft:${css({ l: soft.l, c: tinted, h: colour.h })};--on-accent:${css(on)};--focus:${css(accent)}`
}

/**
 * The page's variables for a course's colour, in both themes. :root is repeated, so that they override the page's own.
 */
export function buildPaletteCss(hex: string): string {
  const colour = parseHex(hex)!
  return `:root:root{${variables('light', colour)}}:root:root[data-theme='dark']{${variables('dark', colour)}}`
}

/** Lists the themes that use another shade than the author's, because that would not be readable. */
export function listShadeCorrections(hex: string): string[] {
  const colour = parseHex(hex)!
  return (['light', 'dark'] as const).flatMap((theme) => {
    const accent = fitAccentToTheme(theme, colour)
    if (Math.abs(accent.l - colour.l) < 0.005) return []
    const found = Math.min(...THEMES[theme].grounds(colour.h).map((ground) => contrast(colour, ground)))
    return [
      `In the ${theme} theme, links and buttons are ${toHex(accent)}: ${hex} has a contrast of ${found.toFixed(1)} there, and text needs ${READABLE}.`,
    ]
  })
}
