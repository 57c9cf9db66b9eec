import type { Step, Workload } from '../../../contract/workload.ts'
import { MAX_GATHERED } from '../../scenario/scenario.ts'
import { getResponseStatus, succeeded, type SentRequest } from '../../scenario/sent-requests.ts'
import { getWriteMarker } from '../../scenario/workload.ts'
import type { Attempt } from './attempts.ts'
import { takesPassword } from './sign-in.ts'
import type { Trials } from './trials.ts'

const MAX_WRITES = 10
const MAX_READERS = 2
/** These tell little about faults, so they come last. */
const ABOUT_ITSELF = /\/(health\w*|health-check|ping|ready\w*|live\w*|metrics|version|status)?\/?$/i

export interface ChosenWorkload {
  workload: Workload
  /** Why a request that has succeeded is not part of the rounds, by its endpoint. */
  once: Map<string, string>
}

/**
 * Makes a round of the requests that have succeeded, and plays it twice to see what can be repeated and which read shows
 * which write. `isInternal`: the service publishes no port, so it mostly gets its requests from other services.
 */
export async function chooseSteps(
  trials: Trials,
  good: Attempt[],
  isInternal: (attempt: Attempt) => boolean,
): Promise<ChosenWorkload> {
  const once = new Map<string, string>()
  const writing = ({ step }: Attempt): boolean => step.role !== 'read'
  /** Leaves out the unwanted ones, if a write remains. */
  const without = (all: Attempt[], isUnwanted: (one: Attempt) => boolean, why: string): Attempt[] => {
    const rest = all.filter((one) => !isUnwanted(one))
    if (!rest.some(writing)) return all
    for (const { step } of all.filter(isUnwanted)) once.set(step.endpoint, why)
    return rest
  }
  const outer = without(good, isInternal, 'its service publishes no port')
  const quick = without(outer, ({ operation }) => takesPassword(operation), 'hashing a password is slow')
  const tooMany = `the search repeats at most ${MAX_GATHERED} requests`
  const writes = quick.filter(writing).map(({ step }) => step)
  for (const { endpoint } of writes.splice(MAX_WRITES)) once.set(endpoint, tooMany)

  const { workload } = trials
  workload.steps = writes
  const written = new Map<Step, SentRequest[]>()
  for (const round of [1, 2]) {
    for (const step of workload.steps) {
      const sent = await trials.step(step, round)
      if (sent && succeeded(sent)) written.set(step, [...(written.get(step) ?? []), sent])
      else {
        workload.steps = workload.steps.filter((one) => one !== step)
        once.set(
          step.endpoint,
          `when sent again, it ${sent ? `got ${getResponseStatus(sent) || 'no response'}` : 'lacked a required value'}`,
        )
      }
    }
  }
  await trials.rest()
  const reads: Step[] = []
  for (const { step } of quick.filter((one) => !writing(one))) {
    // Only the set-up takes values from reads. A later read might find another thing first in its list.
    const read = { ...step, yields: [] }
    const sent = await trials.step(read, 2)
    if (!sent || !succeeded(sent)) {
      once.set(step.endpoint, `when sent again, it got ${(sent && getResponseStatus(sent)) || 'no response'}`)
      continue
    }
    reads.push(read)
    for (const write of workload.steps) noteReader(write, written.get(write)!, sent, trials.wholeBodyOf(sent))
  }
  const weightOf = ({ byId, showsMark }: Step['readBy'][number]): number => Number(byId) + 2 * Number(showsMark)
  for (const write of workload.steps)
    write.readBy = write.readBy.sort((a, b) => weightOf(b) - weightOf(a)).slice(0, MAX_READERS)
  const readers = new Set(workload.steps.flatMap(({ readBy }) => readBy.map(({ endpoint }) => endpoint)))
  const rankOf = ({ endpoint }: Step): number => (readers.has(endpoint) ? 0 : ABOUT_ITSELF.test(endpoint) ? 2 : 1)
  const steps = [...workload.steps, ...reads.sort((a, b) => rankOf(a) - rankOf(b))]
  for (const { endpoint } of steps.splice(MAX_GATHERED)) once.set(endpoint, tooMany)
  for (const step of steps) step.readBy = step.readBy.filter(({ endpoint }) => !once.has(endpoint))
  return { workload: { setup: workload.setup, steps }, once }
}

/** A list counts only if it shows the writes of both rounds. One that shows the latest alone would seem to lose them. */
function noteReader(write: Step, rounds: SentRequest[], read: SentRequest, body: string): void {
  const last = rounds.at(-1)!
  const byId =
    read.of!.uses.includes(last) ||
    (write.role === 'update' && read.request.url === last.request.url && last.request.url !== rounds[0]!.request.url)
  const shows = (sent: SentRequest): boolean => write.mark !== undefined && body.includes(getWriteMarker(sent)!)
  const showsMark = byId ? shows(last) : rounds.every(shows)
  if (byId || showsMark) write.readBy.push({ endpoint: read.of!.step.endpoint, byId, showsMark })
}

/** Leaves out of the set-up the reads that yield nothing, and out of each step the values that no request takes. */
export function pruneWorkload({ setup, steps, aimed = [] }: Workload): Workload {
  const requests = JSON.stringify([...setup, ...steps, ...aimed].map(({ request }) => request))
  const prune = (step: Step): Step => ({
    ...step,
    yields: step.yields.filter(({ name }) => requests.includes(`{{${name}}}`)),
  })
  return {
    setup: setup.map(prune).filter(({ role, yields }) => role !== 'read' || yields.length > 0),
    steps: steps.map(prune),
    ...(aimed.length > 0 && { aimed }),
  }
}
