/**
 * Converts colours. OKLCH (lightness 0 to 1, chroma, hue in degrees) keeps the hue when the lightness changes. Source
 * of the matrices: https://www.w3.org/TR/css-color-4/#color-conversion-code; of the contrast:
 * https://www.w3.org/TR/WCAG22/#dfn-contrast-ratio
 */
export interface Oklch {
  l: number
  c: number
  h: number
}
/** Red, green and blue in linear light. Colours that a screen can show have values from 0 to 1. */
type Linear = readonly [number, number, number]

const toLinear = (value: number): number => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
const fromLinear = (value: number): number => (value <= 0.0031308 ? value * 12.92 : 1.055 * value ** (1 / 2.4) - 0.055)

/** #rgb or #rrggbb, with or without its #; null for anything else. */
export function parseHex(text: string): Oklch | null {
  const digits = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(text.trim())?.[1]
  if (digits === undefined) return null
  const pairs = digits.length === 3 ? [...digits].map((digit) => digit + digit) : digits.match(/../g)!
  const [r = 0, g = 0, b = 0] = pairs.map((pair) => toLinear(Number.parseInt(pair, 16) / 255))
  const long = Math.cbrt(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b)
  const middle = Math.cbrt(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b)
  const short = Math.cbrt(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b)
  const across = 1.9779984951 * long - 2.428592205 * middle + 0.4505937099 * short
  const along = 0.0259040371 * long + 0.7827717662 * middle - 0.808675766 * short
  return {
    l: 0.2104542553 * long + 0.793617785 * middle - 0.0040720468 * short,
    c: Math.hypot(across, along),
    h: ((Math.atan2(along, across) * 180) / Math.PI + 360) % 360,
  }
}

function linearOf({ l, c, h }: Oklch): Linear {
  const [a, b] = [c * Math.cos((h * Math.PI) / 180), c * Math.sin((h * Math.PI) / 180)]
  const long = (l + 0.3963377774 * a + 0.2158037573 * b) ** 3
  const middle = (l - 0.1055613458 * a - 0.0638541728 * b) ** 3
  const short = (l - 0.0894841775 * a - 1.291485548 * b) ** 3
  return [
    4.0767416621 * long - 3.3077115913 * middle + 0.2309699292 * short,
    -1.2684380046 * long + 2.6097574011 * middle - 0.3413193965 * short,
    -0.0041960863 * long - 0.7034186147 * middle + 1.707614701 * short,
  ]
}

const isOnScreen = (colour: Oklch): boolean => linearOf(colour).every((value) => value > -1e-4 && value < 1 + 1e-4)

/** Reduces the chroma until a screen can show the colour. Lightness and hue stay the same. */
export function clampToGamut(colour: Oklch): Oklch {
  let { c } = colour
  while (c > 0 && !isOnScreen({ ...colour, c })) c = Math.max(0, c - 0.004)
  return { ...colour, c }
}

export const toHex = (colour: Oklch): string =>
  `#${linearOf(clampToGamut(colour))
    .map((value) =>
      Math.round(255 * Math.min(1, Math.max(0, fromLinear(value))))
        .toString(16)
        .padStart(2, '0'),
    )
    .join('')}`

function luminance(colour: Oklch): number {
  const [r, g, b] = linearOf(colour).map((value) => Math.min(1, Math.max(0, value))) as unknown as Linear
  return 0.2126 * r + 0.7152 * g + 0.0722 * b
}

/** 1 (none) to 21 (black on white). */
export function contrast(one: Oklch, other: Oklch): number {
  const [dark = 0, light = 0] = [luminance(one), luminance(other)].sort((a, b) => a - b)
  return (light + 0.05) / (dark + 0.05)
}
