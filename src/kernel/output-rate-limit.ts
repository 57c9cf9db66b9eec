import type { WorkedOn } from '../contract/events.ts'
import { formatThousands } from '../contract/limits.ts'
import { SECOND } from '../lib/time.ts'
import { appendPodLog } from './cluster/pod-state.ts'
import { toAside } from './work-attribution.ts'
import { emit, schedule, unschedule, type Kernel } from './kernel.ts'
import { byteLength, takeNewestPrints, chunkText, splitIntoPrints, type Output, type Print } from './output-buffer.ts'
import type { ProcessState } from './state.ts'

const REFILL = 60 * SECOND
/** The largest share of the allowance that may wait. */
const WAITING = 0.1

export function write(k: Kernel, process: ProcessState, stream: Print['stream'], text: string, work?: WorkedOn): void {
  const { output } = process
  const bytes = byteLength(text)
  if (output.due !== null) {
    wait(k, output, splitIntoPrints(stream, text))
    return
  }
  if (bytes <= roomOf(k, output)) {
    show(k, process, { stream, text, bytes }, work)
    return
  }
  wait(k, output, showFirst(k, process, splitIntoPrints(stream, text)))
  const t = Math.max(k.state.now, Math.ceil(output.whole - REFILL * (1 - WAITING)))
  output.due = schedule(k, t, { kind: 'print', p: k.state.processes.indexOf(process), generation: process.generation })
}

/** Logs what waits, because there is room again or the process has ended. */
export function flushPendingOutput(k: Kernel, process: ProcessState): void {
  const { output } = process
  if (output.due === null) return
  unschedule(k, output.due)
  dropWaitingOutput(k, output)
  if (output.lost > 0) {
    emit(k, 'note', process.name, {
      text: `${process.name} prints more than ${formatThousands(k.request.limits.output)} bytes a minute: ${formatThousands(output.lost)} bytes are left out here, the oldest of what did not fit`,
    })
  }
  const { waiting } = output
  Object.assign(output, { waiting: [], waitingBytes: 0, lost: 0, due: null })
  showAll(k, process, waiting)
}

function wait(k: Kernel, output: Output, prints: Print[]): void {
  output.waiting = output.waiting.concat(prints)
  output.waitingBytes += sizeOf(prints)
  // Not on every call, because it goes through everything that waits.
  if (output.waitingBytes > 2 * WAITING * k.request.limits.output) dropWaitingOutput(k, output)
}

function dropWaitingOutput(k: Kernel, output: Output): void {
  output.waiting = takeNewestPrints(output.waiting, WAITING * k.request.limits.output)
  const bytes = sizeOf(output.waiting)
  output.lost += output.waitingBytes - bytes
  output.waitingBytes = bytes
}

/** Logs as many prints as there is room for and returns the others. */
function showFirst(k: Kernel, process: ProcessState, prints: Print[]): Print[] {
  let room = roomOf(k, process.output)
  const beyond = prints.findIndex(({ bytes }) => (room -= bytes) < 0)
  showAll(k, process, prints.slice(0, beyond))
  return prints.slice(beyond)
}

function showAll(k: Kernel, process: ProcessState, prints: Print[]): void {
  for (let from = 0, to = 0; from < prints.length; from = to) {
    const { stream } = prints[from]!
    while (prints[to]?.stream === stream) to++
    const run = prints.slice(from, to)
    show(k, process, { stream, text: run.map(({ text }) => text).join(''), bytes: sizeOf(run) })
  }
}

function show(
  k: Kernel,
  process: ProcessState,
  { stream, text, bytes }: Omit<Print, 'isTraceback'>,
  work?: WorkedOn,
): void {
  const { output } = process
  output.whole = Math.max(output.whole, k.state.now) + (bytes / k.request.limits.output) * REFILL
  if (process.pod) appendPodLog(process.pod, text)
  for (const piece of chunkText(text)) emit(k, stream, process.name, { text: piece, aside: toAside(work) })
}

const roomOf = (k: Kernel, { whole }: Output): number =>
  k.request.limits.output * (1 - Math.max(0, whole - k.state.now) / REFILL)
const sizeOf = (prints: Print[]): number => prints.reduce((sum, { bytes }) => sum + bytes, 0)
