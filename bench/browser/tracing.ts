import type { TraceEvent } from '../kit/processor-time.ts'

/**
 * Returns the longest task of the thread that draws the page, in ms of that thread's processor time, from a Chromium
 * trace.
 */
export function longestTask(trace: Buffer): number {
  const { traceEvents } = JSON.parse(trace.toString()) as { traceEvents: TraceEvent[] }
  const frames = Map.groupBy(
    traceEvents.filter(({ name }) => name === 'FireAnimationFrame'),
    ({ pid, tid }) => `${pid}/${tid}`,
  )
  const [page] = [...frames].sort((a, b) => b[1].length - a[1].length)[0] ?? []
  if (page === undefined) throw new Error('the trace has no frame of the page')
  const tasks = traceEvents.filter(
    ({ name, ph, pid, tid }) => /RunTask$/.test(name) && ph === 'X' && `${pid}/${tid}` === page,
  )
  return Math.max(...tasks.map(({ tdur = 0 }) => tdur / 1000))
}

/**
 * Returns how long the page's thread was busy for each frame of an action, in ms of its processor time. A frame ends
 * when Chromium has its layers, and includes everything that the thread did since the one before. It is one of the
 * action if it has a mark of this name (`performance.mark`).
 */
export function busyFrames(trace: Buffer, mark: string): number[] {
  const { traceEvents } = JSON.parse(trace.toString()) as { traceEvents: TraceEvent[] }
  const first = traceEvents.find(({ name }) => name === mark)
  if (first === undefined) throw new Error(`the trace has no mark "${mark}"`)
  const own = traceEvents
    .filter(({ pid, tid, ph }) => pid === first.pid && tid === first.tid && ph !== 'E')
    .sort((a, b) => a.ts - b.ts)
  const ends = own.filter(({ name }) => name === 'Layerize').map(({ ts }) => ts)
  const frames = ends.map(() => ({ ms: 0, isMarked: false }))
  let [frame, until] = [0, 0]
  for (const { name, ph, ts, dur = 0, tdur = dur } of own) {
    // Chromium may record a task twice, under two names, one inside the other.
    const isTask = /RunTask$/.test(name) && ph === 'X' && ts >= until
    if (!isTask && name !== mark) continue
    while (frame < ends.length && ends[frame]! < ts) frame++
    if (frame === ends.length) break
    if (name === mark) frames[frame]!.isMarked = true
    else {
      until = ts + dur
      frames[frame]!.ms += tdur / 1000
    }
  }
  return frames.filter(({ isMarked }) => isMarked).map(({ ms }) => ms)
}
