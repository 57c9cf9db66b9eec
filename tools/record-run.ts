import fs from 'node:fs'
import path from 'node:path'
import { listRecordedCalls } from '../src/authoring/demonstration.ts'
import { BUILT_IN_DEMONSTRATION as LESSON } from '../src/contract/course-front.ts'
import type { TimedCommand, WorldCommand } from '../src/contract/commands.ts'
import type { LabEvent } from '../src/contract/events.ts'
import { SECOND } from '../src/lib/time.ts'
import { runRequest } from '../src/runtime/run-request.ts'
import { createProcessRuntime } from '../src/node/sandbox/index.ts'
import { loadLesson } from '../src/course/lesson/load.ts'
import { ROOT } from '../src/node/system/paths.ts'

/**
 * For maintainers: records the run that the first page plays. The starter of a lesson loses the service that it calls,
 * and fails; then the solution replaces it, and copes. The code and the faults are real. The file has the outcome of
 * each call, and the times between which the link was cut.
 */
const FILE = path.join(ROOT, 'src/page/course/recorded-run.json')
const SEED = 7
const EVERY = 2 * SECOND
/**
 * The map shows rates over the last ten seconds, so each part takes longer than that. `chapters` in recorded-story.ts
 * has the same times.
 */
const AT = { cut: 14 * SECOND, fixed: 28 * SECOND, restored: 46 * SECOND, end: 58 * SECOND }

const { lesson, lab } = await loadLesson(path.join(ROOT, 'lessons', LESSON))
if (!lab) throw new Error(`${LESSON} has no lab that can run`)

const at = (t: number, command: WorldCommand): TimedCommand => ({ t, step: 0, command })
const requests = Array.from({ length: Math.floor((AT.end - SECOND) / EVERY) }, (_, i) => SECOND + i * EVERY).map(
  (t, i) =>
    at(t, {
      type: 'http',
      request: { id: `request-${i}`, method: 'GET', url: 'http://orders:8001/orders/o-1', headers: [], body: '' },
    }),
)
const story = [
  at(AT.cut, { type: 'arm', id: 'cut', spec: { type: 'down' }, scope: { from: 'orders', to: 'payments' } }),
  at(AT.fixed, { type: 'restart', process: 'orders', files: lesson.solution }),
  at(AT.restored, { type: 'clear', id: 'cut' }),
]

const request = runRequest(lesson.start, lab, SEED)
request.commands = [...requests, ...story].sort((a, b) => a.t - b.t)
request.limits = { ...request.limits, virtualTime: AT.end }

const events: LabEvent[] = []
const runtime = createProcessRuntime()
const ended = Promise.withResolvers<void>()
const run = await runtime.start(request, {
  events: (batch) => {
    events.push(...batch)
  },
  clock: () => {},
  ended: () => ended.resolve(),
})
run.pace({ mode: 'finish' })
await ended.promise
runtime.dispose()

const calls = listRecordedCalls(events, 'orders')
const cut = events.filter(({ kind }) => kind === 'fault.arm' || kind === 'fault.clear').map(({ t }) => t)
fs.writeFileSync(FILE, `${JSON.stringify({ cut, calls })}\n`)
console.log(`${calls.length} calls in ${path.relative(ROOT, FILE)}`)
