import type { Wanted } from './arguments.ts'
import { expectedSeconds, totalSeconds } from './durations.ts'
import { changedSince, git } from './git.ts'
import type { Inputs } from './inputs/inputs.ts'
import { contains, SAVED } from './inputs/project-files.ts'
import { named, type Job } from './jobs.ts'
import type { Records } from './records.ts'

/** A job that has to run. `isBrief`: without the part that it can defer. */
export type DueJob = Job & { isBrief: boolean }

interface Project {
  root: string
  inputs: Inputs
  records: Records
}

/** Divides the jobs into shards that take about equally long. */
export function shardsOf(jobs: Job[], count: number): Job[][] {
  const shards = Array.from({ length: count }, (): Job[] => [])
  for (const job of jobs.toSorted((a, b) => expectedSeconds(b) - expectedSeconds(a)))
    shards.reduce((a, b) => (totalSeconds(b) < totalSeconds(a) ? b : a)).push(job)
  return shards
}

/** Returns the jobs that the arguments ask for, and in order those of them that have to run. */
export function planRun(all: Job[], wanted: Wanted, project: Project): { chosen: Job[]; due: DueJob[] } {
  const { names, shard, since, again, release } = wanted
  const { root, inputs, records } = project
  const changed = since === undefined ? undefined : changesOfBranch(root, since)
  const affected = named(all, names).filter((job) => !changed || inputs.distance(job, changed) < Infinity)
  // This machine's records play no part in the shards, because each may have different ones.
  const chosen = shard ? shardsOf(affected, shard.count)[shard.index - 1]! : affected
  const isDue = (job: Job): boolean => {
    if (again || names.length > 0) return true
    if (release) return records.statusForRelease(job, inputs) !== 'passed'
    // Tests that have skipped themselves would do so again.
    return !['passed', 'skipped tests'].includes(records.status(job, inputs))
  }
  const mayDefer = (job: Job): boolean =>
    job.defersUntil !== undefined && changed
      ? !changed.some((file) => contains(job.defersUntil!, file))
      : records.mayDefer(job, inputs)
  const due = inOrder(chosen.filter(isDue), project, changed)
  return { chosen, due: due.map((job) => ({ ...job, isBrief: !release && mayDefer(job) })) }
}

function changesOfBranch(root: string, since: string): string[] {
  const base = git(root, 'merge-base', '--end-of-options', since, 'HEAD')
  const changed = base === undefined ? undefined : changedSince(root, base)
  if (changed) return changed
  throw new Error(
    `--since ${since}: this clone has no such commit or branch. Try --since HEAD or --since origin/main; ` +
      'in a shallow clone, run `git fetch --unshallow` first.',
  )
}

/**
 * First come the quick tests, then what failed, then what the last run had no time for. Within each group, and among
 * the rest, the most directly affected come first, and of those the shortest.
 */
function inOrder(jobs: Job[], { root, inputs, records }: Project, changed: string[] | undefined): Job[] {
  const saved = git(root, 'log', '-1', '--format=%H', '--', SAVED.passed)
  const byCommit = new Map<string | undefined, string[]>()
  const changesFor = (job: Job): string[] => {
    const commit = records.read(job)?.commit ?? saved
    if (!byCommit.has(commit)) byCommit.set(commit, (commit && changedSince(root, commit)) || [])
    return byCommit.get(commit)!
  }
  const { left } = records
  const keyOf = (job: Job): number[] => [
    job.isQuick ? 0 : 1,
    records.read(job)?.failed ? 0 : 1,
    (left ? left.includes(job.name) : records.isOwed(job)) ? 0 : 1,
    Math.min(inputs.distance(job, changed ?? changesFor(job)), Number.MAX_SAFE_INTEGER),
    expectedSeconds(job),
  ]
  return jobs
    .map((job) => ({ job, key: keyOf(job) }))
    .sort((a, b) => a.key.map((part, i) => part - b.key[i]!).find(Boolean) ?? 0)
    .map(({ job }) => job)
}
