import { typesetCapitals, type Point } from './lettering.ts'

/** The picture of a badge: a seal with an engraved title. Part of the verifier's page. */

export interface Engraving {
  title: string
  year: string
}
/** Shades of the issuer's colour, as #rrggbb. White text can be read on both. */
export interface EmblemColours {
  main: string
  deep: string
}
/** Lines of one width and colour, with round ends. A line that goes nowhere is a disc. */
export interface Shape {
  lines: Point[][]
  width: number
  colour: string
}

export const EMBLEM_SIZE = 400
const CENTRE = EMBLEM_SIZE / 2
const GOLD = '#e2c488'
const WHITE = '#ffffff'

const polar = (radius: number, turn: number): Point => [
  CENTRE + radius * Math.sin(turn * 2 * Math.PI),
  CENTRE - radius * Math.cos(turn * 2 * Math.PI),
]
const loop = (steps: number, radius: (turn: number) => number): Point[] =>
  Array.from({ length: steps + 1 }, (_, i) => polar(radius(i / steps), i / steps))
const discs = (centres: Point[], radius: number, colour: string): Shape => ({
  lines: centres.map((centre) => [centre, centre]),
  width: 2 * radius,
  colour,
})

/** Breaks a title into lines of about equal length. Text without spaces, such as Chinese, breaks between words too. */
function balanced(title: string, count: number): string[] {
  const pieces = title.includes(' ') || typesetCapitals(title) ? title.split(/(?<=[ -])/) : [...title]
  for (let most = Math.ceil(title.length / count); ; most++) {
    const lines = ['']
    for (const piece of pieces) {
      if (lines.at(-1) === '' || (lines.at(-1) + piece).trim().length <= most) lines[lines.length - 1] += piece
      else lines.push(piece)
    }
    if (lines.length <= count) return lines.map((line) => line.trim())
  }
}

/** In the units of `lettering`; estimated for text that needs a font. */
const widthOf = (line: string): number =>
  typesetCapitals(line)?.width ?? [...line].reduce((sum, character) => sum + (character >= '\u2e80' ? 14 : 9), 0)

/** Finds the line breaks that give the largest letters. `y` is the top of a line's capitals. */
function titleLayout(title: string): { scale: number; rows: { line: string; y: number }[] } {
  const [best] = [1, 2, 3, 4]
    .map((count) => {
      const lines = balanced(title, count)
      const height = lines.length * 16.5 - 6.5
      return { lines, height, scale: Math.min(3.1, 226 / Math.max(...lines.map(widthOf)), 88 / height) }
    })
    .sort((a, b) => b.scale - a.scale)
  const { lines, height, scale } = best!
  return { scale, rows: lines.map((line, i) => ({ line, y: 208 + (i * 16.5 - height / 2) * scale })) }
}

function engraved(line: string, top: number, scale: number, colour: string): Shape {
  const { lines, width } = typesetCapitals(line)!
  const placed = lines.map((stroke) =>
    stroke.map(([x, y]): Point => [CENTRE + (x - width / 2) * scale, top + y * scale]),
  )
  return { lines: placed, width: 1.45 * scale, colour }
}

/** Leaves out a title that `lettering` cannot draw. */
export function emblemShapes({ title, year }: Engraving, { main, deep }: EmblemColours): Shape[] {
  const { scale, rows } = titleLayout(title)
  const wave = (phase: number): Point[] => loop(240, (turn) => 163 + 11 * Math.sin((turn * 20 + phase) * 2 * Math.PI))
  // Two services, and the signal between them that recovers from a fault.
  const signal: Point[] = [
    [152, 121],
    [176, 121],
    [185, 104],
    [198, 139],
    [210, 96],
    [221, 121],
    [248, 121],
  ]
  return [
    discs(
      Array.from({ length: 60 }, (_, i) => polar(187, i / 60)),
      11,
      GOLD,
    ),
    discs([[CENTRE, CENTRE]], 188, GOLD),
    discs([[CENTRE, CENTRE]], 182, main),
    { lines: [0, 0.25, 0.5, 0.75].map(wave), width: 0.8, colour: GOLD },
    discs([[CENTRE, CENTRE]], 146, GOLD),
    discs([[CENTRE, CENTRE]], 143, deep),
    { lines: [loop(120, () => 137)], width: 0.8, colour: GOLD },
    { lines: [signal], width: 4, colour: GOLD },
    discs(
      [
        [146, 121],
        [254, 121],
      ],
      9,
      GOLD,
    ),
    discs(
      [
        [146, 121],
        [254, 121],
      ],
      5,
      deep,
    ),
    ...(typesetCapitals(title) ? rows.map(({ line, y }) => engraved(line, y, scale, WHITE)) : []),
    {
      lines: [
        [
          [138, 286],
          [160, 286],
        ],
        [
          [240, 286],
          [262, 286],
        ],
      ],
      width: 1.4,
      colour: GOLD,
    },
    engraved(year, 278.5, 1.5, GOLD),
  ]
}

const inXml = (text: string): string =>
  text.replace(/\p{Cc}/gu, ' ').replace(/[&<>"$]/g, (character) => `&#${character.charCodeAt(0)};`)

/** Returns the emblem as an SVG element. */
export function renderEmblemSvg(engraving: Engraving, colours: EmblemColours): string {
  const paths = emblemShapes(engraving, colours).map(({ lines, width, colour }) => {
    const path = lines.map((line) => `M${line.map((point) => point.map((n) => +n.toFixed(1)).join(' ')).join(' ')}`)
    return `<path stroke="${colour}" stroke-width="${+width.toFixed(2)}" d="${path.join('')}"/>`
  })
  const { scale, rows } = titleLayout(engraving.title)
  const texts = typesetCapitals(engraving.title)
    ? []
    : rows.map(
        ({ line, y }) => `<text x="${CENTRE}" y="${y + 10 * scale}" font-size="${13 * scale}">${inXml(line)}</text>`,
      )
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${EMBLEM_SIZE} ${EMBLEM_SIZE}" role="img" ` +
    `aria-label="Badge: ${inXml(engraving.title)}">
<g fill="none" stroke-linecap="round" stroke-linejoin="round">${paths.join('\n')}</g>
<g fill="${WHITE}" font-family="system-ui,sans-serif" font-weight="600" text-anchor="middle">${texts.join('')}</g>
</svg>
`
  )
}
