import type { Token } from 'markdown-it'
import type { MarkdownExtras } from './markdown-extras.ts'

/** The width of a lesson's text on a laptop, in px. */
const COLUMN = 352
/** The smallest scale. At this one, a sequence diagram with four participants fits the column. */
const MIN_SCALE = 0.55
/** Gaps for a diagram that is too wide with the library's own. */
const TIGHT = { nodeSpacing: 16, layerSpacing: 32 }

/** The library leaves 30 px around a sequence diagram, whatever it is told. This much of it is cropped. */
const SEQUENCE_MARGIN = 26

/** Lines that draw nothing themselves. */
const SILENT = /^(%%|acc(Title|Descr)\b|participant\b|actor\b|end$|$)/

/** The usual message, which needs no second drawing to prove that it shows, unless it begins like a block. */
const MESSAGE = /^\s*(?!loop|alt|opt|par|critical|break|rect|else|and)\w+--?>>\w+: *\S.*$/

/**
 * Finds a line of a sequence diagram that the library cannot read and would silently leave out. Throws if the library
 * can read nothing at all.
 */
export function findUnreadableLine(source: string, draw: NonNullable<MarkdownExtras['drawDiagram']>): number | null {
  const lines = source.split('\n')
  const whole = draw(source)
  if (!whole.includes('<text')) throw new Error('none of its lines can be parsed')
  if (!isSequence(source)) return null
  const at = lines.findIndex(
    (line, i) =>
      i > 0 && !SILENT.test(line.trim()) && !MESSAGE.test(line) && draw(lines.toSpliced(i, 1).join('\n')) === whole,
  )
  return at < 0 ? null : at
}

/**
 * Draws a diagram in the page's colours, which are set in Prose.module.css. For screen readers it has the author's text
 * after `accDescr:`, or else a list of its arrows.
 */
export function renderDiagram(
  { content: source, map }: Token,
  draw: NonNullable<MarkdownExtras['drawDiagram']>,
  escape: (text: string) => string,
): string {
  const title = /^[ \t]*accTitle ?:(.*)$/m.exec(source)?.[1]?.trim()
  const written = /^[ \t]*accDescr ?:(.*)$/m.exec(source)?.[1]?.trim()
  // Removes the diagram's own style sheet, which would affect every picture of the page and load a font from a server.
  const svg = fitted(source.replace(/^[ \t]*acc(Title|Descr) ?:.*\n?/gm, ''), draw)
    .replace(/<style>[^]*?<\/style>\s*/, '')
    .replace(/ style="[^"]*"/, '')
  const said = [title, written ?? arrowsOf(svg)].filter((part) => part !== undefined && part !== '').join('. ')
  // Two pictures of a page must not use the same ids for their arrow heads.
  const own = `diagram-${map![0]}-`
  const shown = minified(svg)
    .replace(/ id="/g, ` id="${own}`)
    .replace(/url\(#/g, `url(#${own}`)
  // The diagram shrinks with the text so that it is seen whole. Only a very wide one scrolls.
  const least = Math.round(widthOf(svg) * MIN_SCALE)
  return `<figure class="diagram" tabindex="0">${shown.replace('<svg ', () => `<svg role="img" aria-label="${escape(said)}" style="min-width:${least}px" `)}</figure>\n`
}

/** Draws a diagram as written if that fits the column; otherwise with smaller gaps, or from top to bottom. */
function fitted(source: string, draw: NonNullable<MarkdownExtras['drawDiagram']>): string {
  const written = draw(source)
  if (isSequence(source)) return cropped(written, SEQUENCE_MARGIN)
  if (widthOf(written) <= COLUMN) return written
  const tight = draw(source, TIGHT)
  if (widthOf(tight) <= COLUMN) return tight
  const upright = draw(source.replace(/^([ \t]*(?:flowchart|graph|direction) +)(?:LR|RL)\b/m, '$1TB'), TIGHT)
  return widthOf(upright) < widthOf(tight) ? upright : tight
}

function cropped(svg: string, margin: number): string {
  return svg.replace(/viewBox="0 0 ([\d.]+) ([\d.]+)" width="[\d.]+" height="[\d.]+"/, (_, ...whole: string[]) => {
    const [width, height] = whole.map((length) => Math.ceil(Number(length)) - 2 * margin)
    return `viewBox="${margin} ${margin} ${width} ${height}" width="${width}" height="${height}"`
  })
}

/** Drops what the page does not need: the library's data attributes, indentation and long fractions. */
const minified = (svg: string): string =>
  svg
    .replace(/\n */g, '')
    .replace(/<[^>]*>/g, (tag) => tag.replace(/ data-[\w-]+="[^"]*"/g, '').replace(/(\.\d\d)\d+/g, '$1'))

const isSequence = (source: string): boolean => /^\s*sequenceDiagram/.test(source)

const widthOf = (svg: string): number => Number(/ width="([\d.]+)"/.exec(svg)?.[1] ?? 0)

/** Lists the arrows: "Client to orders: GET /orders; orders to payments" */
function arrowsOf(svg: string): string {
  const names = new Map(
    [...svg.matchAll(/data-id="([^"]*)" data-label="([^"]*)"/g)].map(([, id, label]) => [id!, label!]),
  )
  const nameOf = (id = ''): string => names.get(id) || id.replace(/^_/, '')
  const arrows = [...svg.matchAll(/class="(?:edge|message)" data-from="([^"]*)" data-to="([^"]*)"([^>]*)/g)]
  return arrows
    .map(([, from, to, rest]) => {
      const label = /data-label="([^"]*)"/.exec(rest!)?.[1] ?? ''
      return `${nameOf(from)} to ${nameOf(to)}${label === '' ? '' : `: ${label}`}`
    })
    .join('; ')
}
