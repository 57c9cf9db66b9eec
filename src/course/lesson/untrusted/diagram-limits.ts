import { LessonTooLarge, requireWithin, type Count, type Limit, type Place } from './allowance.ts'

const SIMPLER = 'Split it, or save it as a picture.'
const FEWER = 'Save some of them as pictures.'
const LINES: Limit = { most: 150, what: 'the diagram has', unit: 'lines', help: SIMPLER }
const LINE: Limit = { most: 300, what: 'a line of the diagram has', unit: 'characters', help: 'Shorten it.' }
const ARROWS: Limit = {
  most: 60,
  what: 'the diagram can have',
  unit: 'arrows',
  help: `Each & multiplies them. ${SIMPLER}`,
}
const COUNT: Limit = { most: 50, what: 'the text has', unit: 'diagrams', help: FEWER }
const ALL_LINES: Limit = { most: 500, what: 'the diagrams together have', unit: 'lines', help: FEWER }
const ALL_ARROWS: Limit = { most: 200, what: 'the diagrams together can have', unit: 'arrows', help: FEWER }
const ALL_BYTES: Limit = { most: 20_000, what: 'the diagrams together have', help: FEWER }

/** Counts what a diagram takes to draw. The time for arranging boxes grows much faster than the number of arrows. */
export function measureDiagram(source: string, place: Place, count: Count): void {
  const lines = decoded(source)
    .split('\n')
    .filter((line) => line.trim() !== '')
  requireWithin(LINES, lines.length, place)
  for (const line of lines) requireWithin(LINE, line.length, place)
  count(COUNT, 1, place)
  count(ALL_LINES, lines.length, place)
  count(ALL_BYTES, source.length, place)
  const kind = lines.find((line) => !/^\s*acc(Title|Descr) ?:/.test(line)) ?? ''
  if (/^\s*xychart/i.test(kind)) requirePlainNumbers(lines, place)
  if (/^\s*sequenceDiagram\s*$/.test(lines[0] ?? '')) return
  const arrows = lines.reduce((sum, line) => sum + countArrows(line), 0)
  requireWithin(ARROWS, arrows, place)
  count(ALL_ARROWS, arrows, place)
}

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

/** The library decodes XML's entities first, so they can stand for arrows and line ends. */
const decoded = (source: string): string =>
  source.replace(/&(?:(amp|lt|gt|quot|apos);|#(\d+|x[\da-f]+);?)/gi, (_, name?: string, code?: string) =>
    name === undefined ? String.fromCharCode(Math.min(Number(`0${code}`), 0xfffd)) : ENTITIES[name.toLowerCase()]!,
  )

/** An upper bound. `a & b --> c & d` joins each box on the left with each on the right. */
function countArrows(line: string): number {
  const arrows = line.match(/-{2,3}|={2,3}|-\.-|\.->|\.\./g)?.length ?? 0
  const joined = line.split('&').length - 1
  return arrows === 0 || joined === 0 ? arrows + joined : Math.floor(((arrows + joined + 1) / 2) ** 2)
}

/** The library steps along an axis, and never arrives if a step is too small to change the number. */
function requirePlainNumbers(lines: string[], place: Place): void {
  const data = lines.filter((line) => !/^\s*(title|acc(Title|Descr))\b/.test(line)).join('\n')
  const [number] = /[\d.]{13,}|(?<![a-z_])\d[\d.]{0,12}e[-+]?\d+|Infinity/i.exec(data) ?? []
  if (number === undefined) return
  const message = `a number in a chart can have at most 12 digits and no exponent, unlike ${number.slice(0, 30)}`
  throw new LessonTooLarge([{ ...place, key: '', message, help: 'Round it, or choose another unit.' }])
}
