import type { EventOf } from '../../contract/events.ts'
import { continueTraceback, opensTraceback, type Traceback } from '../../contract/traceback.ts'
import { reducer, type View } from './reducer.ts'

/** An exception that a process has printed. */
interface Exception {
  process: string
  /** The event with the end of its traceback. */
  seq: number
  /** The last line of its traceback: "KeyError: 'total'" */
  message: string
  /**
   * The place where it was raised and its callers, innermost last. Python's own files and those of libraries are left
   * out.
   */
  frames: { file: string; line: number }[]
}

interface Reading {
  rest: string
  state: Traceback
  frames: Exception['frames']
}

export interface ExceptionsView extends View {
  /**
   * The exceptions of each process since its start, by the place where they were raised. One that occurs with every
   * request counts once.
   */
  raised: Map<string, Map<string, Exception>>
  /** Increases when `raised` changes, which few events cause. */
  changes: number
  /** Tracebacks that are being printed, by process and stream. */
  reading: Map<string, Reading>
}

const BEGINNING = 'Traceback (most recent call last):'
const FRAME = /^[\s|]*File "(?<file>[^"]+)", line (?<line>\d+)/
const NOT_THEIRS = /^(<|\/lib\/|\/usr\/lib\/)/

export const exceptions = reducer<ExceptionsView>(
  () => ({ version: 0, raised: new Map(), changes: 0, reading: new Map() }),
  (state, event) => {
    if (event.kind === 'process.start' || (event.kind === 'cluster.pod' && event.status === 'Deleted')) {
      if (state.raised.delete(event.process)) state.changes++
      for (const stream of ['stdout', 'stderr']) state.reading.delete(`${event.process} ${stream}`)
    } else if (event.kind === 'stdout' || event.kind === 'stderr') read(state, event)
  },
)

function read(state: ExceptionsView, { process, kind, text, seq }: EventOf<'stdout' | 'stderr'>): void {
  const stream = `${process} ${kind}`
  const { reading } = state
  let open = reading.get(stream)
  // Most output of a lab contains no traceback and need not be split into lines.
  if (open === undefined && !text.includes(BEGINNING)) return
  const lines = ((open?.rest ?? '') + text).split('\n')
  const rest = lines.pop()!
  for (const line of lines) {
    const next = open && continueTraceback(open.state, line)
    if (!open || !next) open = opensTraceback(line) ? { rest: '', state: 'frames', frames: [] } : undefined
    else {
      // In a chain, the next traceback replaces the previous one, because the program ended with the last exception.
      if (opensTraceback(line)) open.frames = []
      if (next === 'named' && open.state === 'frames')
        keep(state, { process, seq, message: line.trim(), frames: open.frames })
      open.state = next
      const frame = FRAME.exec(line)?.groups
      if (frame && !NOT_THEIRS.test(frame['file']!))
        open.frames.push({ file: frame['file']!, line: Number(frame['line']) })
    }
  }
  if (open === undefined) reading.delete(stream)
  else reading.set(stream, { ...open, rest })
}

function keep(state: ExceptionsView, exception: Exception): void {
  const place = exception.frames.at(-1)
  if (place === undefined) return
  const own = state.raised.get(exception.process) ?? new Map<string, Exception>()
  const key = `${place.file}:${place.line}`
  if (own.get(key)?.message === exception.message) return
  state.raised.set(exception.process, own.set(key, exception))
  state.changes++
}
