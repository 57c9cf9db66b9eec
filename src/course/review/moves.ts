import type { Action, Move } from '../../contract/review.ts'
import type { SavedFault, SavedRequest } from '../../contract/saved-actions.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'

/** In seconds. */
export const WAITS = [1, 5, 30]

/** Returns the names of the faults that are active after these moves. */
export function listActiveFaults(made: readonly Move[]): string[] {
  return made.reduce<string[]>((active, { action }) => {
    if (action.do === 'inject') return [...active, action.fault.name]
    return action.do === 'clear' ? active.filter((name) => name !== (action.fault ?? name)) : active
  }, [])
}

/** Adds a move. A fault's button is a switch, so it clears the fault if that is active. */
export function addMove(made: readonly Move[], move: Move): Move[] {
  const { name, action } = move
  const isActive = action.do === 'inject' && listActiveFaults(made).includes(action.fault.name)
  return [...made, isActive ? { name, action: { do: 'clear', fault: action.fault.name } } : move]
}

/** Returns the moves that any lab allows, given its saved requests, its faults and the names of its services. */
export function listMoves(
  requests: readonly SavedRequest[],
  faults: readonly SavedFault[],
  services: string[],
): Move[] {
  // A lesson's “Payments returns 503” stands for the general “payments returns 503”.
  const names = faults.map(({ name }) => name.toLowerCase())
  const distinct = faults.filter((_, i) => names.indexOf(names[i]!) === i)
  const others = [
    ...distinct.map((fault): Action => ({ do: 'inject', fault })),
    ...services.map((service): Action => ({ do: 'restart', service })),
    ...WAITS.map((seconds): Action => ({ do: 'wait', seconds })),
  ]
  return [
    ...requests.map(({ name, ...request }): Move => ({ name, action: { do: 'send', request } })),
    ...others.map((action) => ({ name: describeAction(action), action })),
  ]
}

/** Returns the name of the service that a move acts on, if there is one. */
export function getTarget({ action }: Move): string | undefined {
  if (action.do === 'send') return /^http:\/\/([\w.-]+)/.exec(action.request.url)?.[1]
  if (action.do === 'inject') return action.fault.scope.to ?? action.fault.scope.from
  return action.do === 'restart' ? action.service : undefined
}

/** Returns the offered move that has this action, or else names the action by what it does. */
export function toMove(action: Action, offered: readonly Move[]): Move {
  const same = offered.find((move) => canonicalJson(move.action) === canonicalJson(action))
  return same ?? { name: describeAction(action), action }
}

function describeAction(action: Action): string {
  switch (action.do) {
    case 'send':
      return `${action.request.method} ${action.request.url}`
    case 'inject':
      return action.fault.name
    case 'clear':
      return action.fault ?? 'all faults'
    case 'wait':
      return `Wait ${action.seconds} s`
    case 'restart':
      return `Crash and restart ${action.service}`
    case 'kubectl':
      return `kubectl ${action.command}`
  }
}
