import type { CallErrorSpec } from '../../contract/faults-process.ts'
import { hasProgram } from '../../contract/lab.ts'
import type { RunRequest } from '../../contract/run.ts'
import { SECOND } from '../../lib/time.ts'
import { listPythonSources } from '../search/discover/source-routes.ts'
import type { Action } from './action.ts'
import { Plan } from './plan.ts'
import { ofKind, sliceTrialEvents, type TrialRunner } from './trial-runner.ts'

/** A call of SQLite or on a file, with an action that reaches it or depends on it. */
export interface FailurePoint {
  service: string
  spec: CallErrorSpec
  action: Action
}

/** Each takes up to two trials. Writes come first. */
const MAX_POINTS = 12
const USES_DISK = /sqlite|\bopen\(|\.(read|write)_(text|bytes)\(/

/** [E44] Sends each action once more, while the services report their fallible calls. */
export async function findFailurePoints(
  actions: Action[],
  runner: TrialRunner,
  { files, lab }: Pick<RunRequest, 'files' | 'lab'>,
): Promise<FailurePoint[]> {
  const services = lab.services.filter(
    (one) =>
      hasProgram(one) &&
      [...listPythonSources(files, one).map(({ text }) => text), ...Object.values(one.environment)].some((text) =>
        USES_DISK.test(text),
      ),
  )
  if (services.length === 0 || actions.length === 0) return []
  const plan = new Plan()
  const length = actions.reduce((sum, { takes }) => sum + takes + SECOND, 2 * SECOND)
  for (const { name } of services) plan.inject({ type: 'call_error', times: 0 }, { to: name }, length)
  // What runs in the background, such as a relay, shows before the first request.
  plan.wait(2 * SECOND)
  for (const action of actions) plan.send(action)
  const run = await runner.run(plan.trial(0))
  const slices = actions.map((_, i) => sliceTrialEvents(run, i))
  const fallback = actions.find(({ isWrite }) => isWrite) ?? actions[0]!
  return ofKind(run.events, 'process.fallible')
    .map((event): FailurePoint => {
      const { call, file, line, statement, errors, process } = event
      const place = { ...(file && { line: `${file}:${line}` }), ...(statement && { statement }) }
      return {
        service: run.serviceOf(process),
        spec: { type: 'call_error', calls: [call], ...place, error: errors[0]! },
        action: actions[slices.findIndex((events) => events.includes(event))] ?? fallback,
      }
    })
    .sort((a, b) => Number(b.action.isWrite) - Number(a.action.isWrite))
    .slice(0, MAX_POINTS)
}
