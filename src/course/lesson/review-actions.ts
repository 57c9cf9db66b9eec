import type { SavedFault, SavedRequest } from '../../contract/lesson.ts'
import type { Action, TrialRequest } from '../../contract/review.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { ACTION_KEYS, type WrittenAction } from './review-schema.ts'
import { findNamed, WrongCondition } from './step-conditions.ts'

/** What the page offers to a reviewer. */
export interface Offers {
  requests: SavedRequest[]
  faults: SavedFault[]
  services: string[]
}

const named = <T extends { name: string }>(text: string, all: T[], kind: 'fault' | 'request'): T => {
  const names = all.map(({ name }) => name)
  return all[names.indexOf(findNamed(text, names, kind))]!
}

/** Throws a WrongCondition. */
export function actionOf(written: WrittenAction, { requests, faults, services }: Offers): Action {
  const { send, inject, wait, restart, kubectl } = written
  const keys = Object.keys(written)
  if (ACTION_KEYS.filter((key) => keys.includes(key)).length !== 1 || (send === undefined && keys.length > 1))
    throw new WrongCondition(
      'each step of a proof must have exactly one action',
      `Give it one of ${formatCodeList([...ACTION_KEYS])}. Only \`send\` takes further keys.`,
    )
  if (send !== undefined) return { do: 'send', request: requestOf(send, written, requests) }
  if (inject !== undefined) return { do: 'inject', fault: named(inject, faults, 'fault') }
  if (wait !== undefined) return { do: 'wait', seconds: wait }
  if (restart !== undefined) return { do: 'restart', service: findNamed(restart, services, 'service') }
  return kubectl === undefined ? { do: 'clear' } : { do: 'kubectl', command: kubectl }
}

function requestOf(text: string, written: WrittenAction, saved: SavedRequest[]): TrialRequest {
  const { send: _send, json, body, headers = {}, ...pace } = written
  const [, method, url] = /^([A-Z]+) (http:\/\/\S+)$/.exec(text) ?? []
  const { name: _name, ...base }: SavedRequest =
    method === undefined ? named(text, saved, 'request') : { name: '', method, url: url!, headers: [], body: '' }
  const given: [string, string][] = Object.entries(headers)
  const type: [string, string][] = json === undefined ? [] : [['content-type', 'application/json']]
  const byName = new Map([...type, ...base.headers, ...given].map((pair) => [pair[0].toLowerCase(), pair]))
  return {
    ...base,
    ...(pace as Pick<TrialRequest, 'times' | 'every' | 'timeout'>),
    headers: [...byName.values()],
    body: json === undefined ? (body ?? base.body) : JSON.stringify(json),
  }
}
