import type { LabEvent } from '../../../contract/events.ts'
import { continueTraceback, opensTraceback, type Traceback } from '../../../contract/traceback.ts'

/** A traceback in a log. Of a chain, this is the last one. */
interface Printed {
  /** The event with which it began. */
  event: LabEvent
  /** "KeyError: 'total'" */
  exception: string
  /** Outermost first. */
  frames: { file: string; line: number }[]
  /** Only for an exception that `logging` has caught: the frames of the call that was to be logged. */
  callStack?: Printed['frames']
}

interface Stream {
  rest: string
  state: Traceback | null
  printed?: Printed
  /** The previous line. */
  before?: string
  callStack?: Printed['callStack']
}

const FRAME = /^[\s|]*File "([^"]+)", line (\d+)/
/** In a group of exceptions, the line that names one is indented like the frames. */
const IN_GROUP = /^\s*\| ([\w.]+(:.*)?)$/
/** Lambda ends a request on the same line as the exception. */
const OF_LAMBDA = /END RequestId: .*/

function framesOf(line: string): Printed['frames'] {
  const [, file, number] = FRAME.exec(line) ?? []
  return file ? [{ file, line: Number(number) }] : []
}

export function extractTracebacks(log: readonly LabEvent[]): Printed[] {
  const all: Printed[] = []
  const streams = new Map<string, Stream>()
  for (const event of log) {
    if (event.kind !== 'stdout' && event.kind !== 'stderr') continue
    const key = `${event.kind} ${event.process}`
    const stream: Stream = streams.get(key) ?? { rest: '', state: null }
    streams.set(key, stream)
    const lines = (stream.rest + event.text).split('\n')
    stream.rest = lines.pop()!
    for (const line of lines) {
      const { state, printed, before } = stream
      stream.before = line
      if (printed && line === 'Call stack:') printed.callStack = stream.callStack = []
      else if (stream.callStack && line.startsWith(' ')) stream.callStack.push(...framesOf(line))
      else stream.callStack = undefined
      // Such an exception only says what is wrong on its next line.
      if (printed?.exception.endsWith(':') && before === printed.exception)
        printed.exception = `${before} ${line.replace(OF_LAMBDA, '')}`.trim()
      // uvicorn logs a failed start after its level.
      if (opensTraceback(line.replace(/^ERROR: +/, ''))) {
        if (state === 'chain' && printed) all.splice(all.lastIndexOf(printed), 1)
        all.push((stream.printed = { event, exception: '', frames: [] }))
        stream.state = 'frames'
        continue
      }
      stream.state = state && continueTraceback(state, line)
      if (state !== 'frames' || !printed) continue
      if (FRAME.test(line)) printed.frames.push(...framesOf(line))
      else
        printed.exception ||=
          stream.state === 'named' ? line.replace(OF_LAMBDA, '').trim() : (IN_GROUP.exec(line)?.[1] ?? '')
    }
  }
  return all.filter(({ exception }) => exception !== '' && !/^(Base)?ExceptionGroup/.test(exception))
}
