import { toFileBytes, type Files } from '../../../contract/files.ts'
import type { MarkdownExtras } from '../markdown-extras.ts'
import { requireWithin, type Count, type Limit, type Place } from './allowance.ts'

const SHOWN = 'counted each time that a variant shows them, the pictures have'
const BYTES: Limit = { most: 10_000_000, what: SHOWN, help: 'Show each picture once, or make them smaller.' }
const PIXELS: Limit = { most: 25, what: 'the picture has', unit: 'megapixels', help: 'Scale it down.' }
const ALL_PIXELS: Limit = { most: 500, what: SHOWN, unit: 'megapixels', help: 'Scale them down.' }
const SHAPES: Limit = {
  most: 100_000,
  what: 'with its references expanded, the picture has',
  unit: 'elements',
  help: 'Save it as PNG or WebP.',
}

/** Counts one showing of a picture: the text holds a copy for each, and the browser has to unpack or draw it. */
export function measurePicture(
  path: string,
  pictures: Files,
  shownAt: Place,
  count: Count,
  extras: MarkdownExtras,
): void {
  if (!Object.hasOwn(pictures, path)) return
  const bytes = toFileBytes(pictures[path]!)
  count(BYTES, bytes.length, shownAt)
  const place = { file: path, line: 1 }
  if (/\.svg$/i.test(path)) return requireWithin(SHAPES, countSvgElements(new TextDecoder().decode(bytes)), place)
  const pixels = megapixelsOf(bytes, extras)
  requireWithin(PIXELS, pixels, place)
  count(ALL_PIXELS, pixels, shownAt)
}

function megapixelsOf(bytes: Uint8Array, { sizeOfImage }: MarkdownExtras): number {
  try {
    const { width, height } = sizeOfImage!(bytes)
    return (width * height) / 1e6 || 0
  } catch {
    // The parser reports a damaged picture.
    return 0
  }
}

interface Element {
  /** Its children, and the ids that it refers to. */
  parts: (Element | string)[]
}

/** Counts an element again for each reference to it, such as a `<use>` or a pattern. Stops soon after the limit. */
function countSvgElements(svg: string): number {
  const open: Element[] = [{ parts: [] }]
  const byId = new Map<string, Element>()
  for (const [tag] of svg.matchAll(/<\/?[a-z](?:[^<>"']|"[^<"]*"|'[^<']*')*>/gi)) {
    if (tag.startsWith('</')) {
      if (open.length > 1) open.pop()
      continue
    }
    const element = { parts: Array.from(tag.matchAll(/(?:href\s*=\s*|url\()["']?#([^"')]+)/g), ([, id]) => id!) }
    const id = /\sid\s*=\s*["']([^"']+)/.exec(tag)?.[1]
    if (id !== undefined && !byId.has(id)) byId.set(id, element)
    open.at(-1)!.parts.push(element)
    if (!tag.endsWith('/>')) open.push(element)
  }
  const waiting = [open[0]!]
  for (const { parts } of waiting) {
    if (waiting.length > SHAPES.most) break
    for (const part of parts) waiting.push((typeof part === 'string' ? byId.get(part) : part) ?? { parts: [] })
  }
  return waiting.length
}
