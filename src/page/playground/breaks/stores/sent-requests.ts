import { splitAtEdits, type Stretch } from '../../../../checks/generate/project-check.ts'
import { extractCommands } from '../../../../contract/extract-commands.ts'
import type { PlainRequest } from '../../../../contract/swarm.ts'
import type { RunState, RunStore } from '../../../lab/stores/run/state.ts'
import type { TimedCommand } from '../../../shared/stores/contract.ts'

/** What the learner has sent, including in runs that have been replaced since the project was opened. */
export interface SentSoFar {
  /** Each is listed once, where it was first sent. */
  requests(): PlainRequest[]
  stretches(): Stretch[]
}

/** The ids that a swarm gives its requests. They are in the learner's run after a failure was opened. */
const OF_SWARM = /^(setup|first|request|read|after|last|invariant)-\d+$/
/** Each has a version of the files. */
const MAX_STRETCHES = 20

const isOfSwarm = (command: TimedCommand['command']): boolean =>
  command.type === 'http' && OF_SWARM.test(command.request.id)

export function followSentRequests(run: RunStore): SentSoFar {
  let requests = mergeRequests([], run.getState().replaced?.commands ?? [])
  let stretches: Stretch[] = []
  run.subscribe(({ events }, before) => {
    if (events === before.events) return
    requests = mergeRequests(requests, extractCommands(before.events))
    stretches = [...stretches, ...stretchesOf(before)].slice(-MAX_STRETCHES)
  })
  return {
    requests: () => mergeRequests(requests, extractCommands(run.getState().events)),
    stretches: () => [...stretches, ...stretchesOf(run.getState())],
  }
}

function stretchesOf({ began, events }: RunState): Stretch[] {
  const own = events.filter((event) => event.kind !== 'command' || !isOfSwarm(event.command))
  return began === null ? [] : splitAtEdits(began.files, own)
}

function mergeRequests(known: readonly PlainRequest[], commands: readonly TimedCommand[]): PlainRequest[] {
  const sent = commands.flatMap(({ command }): PlainRequest[] => {
    if (command.type !== 'http' || isOfSwarm(command)) return []
    const { method, url, headers, body } = command.request
    return [{ method, url, headers, body }]
  })
  const same = Map.groupBy([...known, ...sent], ({ method, url, body }) => JSON.stringify([method, url, body]))
  return [...same.values()].map((all) => all[0]!)
}
