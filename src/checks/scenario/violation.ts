import type { Violation } from '../../contract/swarm.ts'

export type { Violation }

export const getViolationSignature = ({ rule, subject }: Violation): string => `${rule}: ${subject}`

/**
 * Names a violation without the numbers of replicas and of resources in a path, which vary from run to run. An
 * invariant with a wrong body has another cause than one whose request fails.
 */
export function nameCause(violation: Violation): string {
  return getViolationSignature(violation).replaceAll(/(?<=[/-])\d+\b/g, 'N') + (violation.wrongBody ? ' (body)' : '')
}
