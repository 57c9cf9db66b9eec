import { continueTraceback, opensTraceback, type Traceback } from '../contract/traceback.ts'
import type { Ns } from '../lib/time.ts'

/**
 * A unit of output that is logged or dropped as a whole: a line, a piece of a very long one, or a traceback with the
 * line before it.
 */
export interface Print {
  stream: 'stdout' | 'stderr'
  text: string
  bytes: number
  isTraceback: boolean
}

/**
 * The output of a process. It is logged at once, up to `limits.output` bytes and as much again in each minute. Beyond
 * that, the newest output waits until there is room for it. The rest is dropped, and a note says how much (SPEC L2).
 */
export interface Output {
  /** When the process will have its whole allowance again. */
  whole: Ns
  waiting: Print[]
  waitingBytes: number
  /** The number of dropped bytes. */
  lost: number
  /** The event that will log the waiting output. */
  due: number | null
}

export const newOutput = (): Output => ({ whole: 0, waiting: [], waitingBytes: 0, lost: 0, due: null })

/** The most characters in one event. */
const PIECE = 16 * 1024

export function splitIntoPrints(stream: Print['stream'], text: string): Print[] {
  const prints: Print[] = []
  let traceback: Traceback | null = null
  for (const line of linesOf(text)) {
    const plain = line.trimEnd()
    const goesOn: Traceback | null = traceback && continueTraceback(traceback, plain)
    const opens: boolean = goesOn === null && opensTraceback(plain)
    traceback = goesOn ?? (opens ? 'frames' : null)
    const last = prints.at(-1)
    if (last && (goesOn !== null || (opens && !last.isTraceback))) {
      last.text += line
      last.isTraceback = true
    } else prints.push({ stream, text: line, bytes: 0, isTraceback: opens })
  }
  for (const print of prints) print.bytes = byteLength(print.text)
  return prints
}

function* linesOf(text: string): Generator<string> {
  for (const [line] of text.matchAll(/[^\n]*\n|[^\n]+$/g)) yield* chunkText(line)
}

/** The newest prints that fit into the given number of bytes: tracebacks first, and always at least one. */
export function takeNewestPrints(prints: Print[], room: number): Print[] {
  const kept = new Set<Print>()
  let left = room
  for (const wanted of [true, false]) {
    for (const print of prints.toReversed()) {
      if (print.isTraceback !== wanted) continue
      if (print.bytes > left && kept.size > 0) break
      left -= print.bytes
      kept.add(print)
    }
  }
  return prints.filter((print) => kept.has(print))
}

/** Splits a text after a line end if it can, and never within a character. */
export function* chunkText(text: string): Generator<string> {
  let from = 0
  while (text.length - from > PIECE) {
    // Only this piece is searched: a line of many megabytes has no line end before it either.
    const line = text.slice(from, from + PIECE).lastIndexOf('\n') + 1
    const end = line > 0 ? from + line : from + PIECE - (isHighSurrogate(text.charCodeAt(from + PIECE - 1)) ? 1 : 0)
    yield text.slice(from, end)
    from = end
  }
  if (from < text.length) yield text.slice(from)
}

const isHighSurrogate = (code: number): boolean => (code & 0xfc00) === 0xd800
const encoder = new TextEncoder()
/** The size in UTF-8. Short ASCII texts, which are most, are not encoded for this. */
export const byteLength = (text: string): number =>
  /^[\x00-\x7f]*$/.test(text) ? text.length : encoder.encode(text).length
