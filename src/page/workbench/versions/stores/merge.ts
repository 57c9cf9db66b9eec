import { hasSameEdits } from '../../../lab/stores/saving/journal-steps.ts'
import type { Version } from './types.ts'

/** How many versions a lesson keeps. */
export const MAX_VERSIONS = 30

/**
 * [U58] Joins two lists of versions, latest first. The same files with the same result appear once. Beyond the limit
 * the oldest go, but never the last one that passed.
 */
export function mergeVersions(added: readonly Version[], stored: readonly Version[]): Version[] {
  const all = joinVersions(added, stored)
  const passing = all.findIndex(({ outcome }) => outcome === 'passed')
  return passing < MAX_VERSIONS ? all.slice(0, MAX_VERSIONS) : [...all.slice(0, MAX_VERSIONS - 1), all[passing]!]
}

/** The same without a limit. */
export const joinVersions = (added: readonly Version[], stored: readonly Version[]): Version[] =>
  [...added, ...stored]
    .sort((a, b) => b.at - a.at)
    .filter((one, i, sorted) => sorted.findIndex((other) => isRepeat(one, other)) === i)

const isRepeat = (a: Version, b: Version): boolean =>
  a.outcome === b.outcome && a.passed === b.passed && a.total === b.total && hasSameEdits(a.edits, b.edits)
