import * as z from 'zod/mini'
import type { LabEvent } from '../../contract/events.ts'
import { selectTextFiles, type Files } from '../../contract/files.ts'
import { brokenPromiseSchema, type Shift, type Trigger } from '../../contract/incident.ts'
import { isMachineFailure } from '../../contract/machine-failure.ts'
import { findTrafficCheck } from '../../contract/traffic-check.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { runWith, type Subject } from '../defence/subject.ts'

/** `run` has the learner's own files. `program`: those of python/incident and python/defence, with what they import. */
export type IncidentSubject = Subject & { program: Files }

const CONFTEST = 'checks/conftest.py'
const PACKAGE = 'checks/faultline_incident'
/** Far more than a shift needs, unless something is retried without a pause. */
export const MOST_EVENTS = 50_000
const MODULES = ['shift.py', 'triggers.py']
const HOOK = '\n\nfrom faultline_incident.shift import pytest_runtest_call_as_a_shift\n'

/** What python/incident/shift.py reports. */
const reportSchema = z.object({
  problem: z.string(),
  broken: z.array(brokenPromiseSchema),
  /** The trigger as a clause. */
  words: z.string(),
  times: z.array(z.number()),
  /** The places of the routes that ask for something that may run out. Only a calm shift has them. */
  scarce: z.array(z.int()),
  /** How many faults the lesson's traffic has. */
  faults: z.int(),
})

/** A shift as the judge has seen it. */
export type Played = Omit<z.infer<typeof reportSchema>, 'times'> & Pick<Shift, 'times' | 'isHealthy' | 'log' | 'hash'>

/** [IN2] Plays a shift on one version of the project. Without a trigger, it is a calm one. */
export async function playShift(
  subject: IncidentSubject,
  files: Files,
  trigger: Trigger | null,
  mostEvents = MOST_EVENTS,
): Promise<Played> {
  const { lesson, program, runtime, world, signal } = subject
  const checks = {
    ...lesson.checks,
    ...Object.fromEntries(MODULES.map((name) => [`${PACKAGE}/${name}`, selectTextFiles(program)[name]!])),
    [`${PACKAGE}/trigger.json`]: canonicalJson(trigger),
    [CONFTEST]: (lesson.checks[CONFTEST] ?? '') + HOOK,
  }
  const run = { ...runWith(subject), files, limits: { ...subject.run.limits, events: mostEvents } }
  const logs = new Map<string, LabEvent[]>()
  const { results, error } = await runtime
    .check(
      { run, checks, seeds: [run.seed], names: [findTrafficCheck(lesson)!] },
      { ...(signal && { signal }), result() {}, log: (id, seed, events) => void logs.set(`${id} ${seed}`, events) },
      world,
    )
    // Code that never finishes ends its sandbox.
    .catch((failure: unknown) => ({ results: [], error: getErrorMessage(failure) }))
  signal?.throwIfAborted()
  if (isMachineFailure(error)) throw new Error(error)
  const [result] = results
  const log = logs.get(`${result?.id} ${result?.seed}`) ?? []
  const hash = result?.hash ?? ''
  const unplayed = {
    problem: error || (result?.message ?? 'the lab did not run'),
    broken: [],
    words: '',
    times: [],
    scarce: [],
    faults: 0,
  }
  const report = reportSchema.safeParse(parseJson(result?.explanation ?? '')).data ?? unplayed
  const ended = log.at(-1)?.t ?? 0
  const [opened = ended, triggered = ended, cleared = ended, closed = ended] = report.times
  const isHealthy = report.problem === '' && report.broken.length === 0
  return {
    ...report,
    isHealthy,
    log,
    hash,
    times: { opened, triggered, cleared, closed, ended: Math.max(ended, closed) },
  }
}
