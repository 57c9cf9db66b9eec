import { measureDistances } from './distance.ts'
import { DURATIONS, expectedSeconds } from './durations.ts'
import type { Job } from './jobs.ts'

/** A change that is this many commits old gets half the time of a new one. */
const HALF_AGE = 10

/**
 * Returns the jobs that are near the changed files, in the order in which to run them, each with the file that it owes
 * its place to. `changes` has each file's age in commits.
 *
 * Each file has a queue of jobs: the nearest first, and of those the shortest. The queues advance side by side, so that
 * no change takes all the time. A job's turn comes later if it is distant, or if the change is old.
 */
export function nearestJobs(root: string, jobs: Job[], changes: Map<string, number>): Map<Job, string> {
  const distancesFrom = measureDistances(root, jobs)
  const turns = new Map<Job, { turn: number; file: string }>()
  for (const [file, age] of changes) {
    const queue = distancesFrom(file)
      .map((distance, i) => ({ distance, job: jobs[i]!, seconds: expectedSeconds(jobs[i]!) }))
      .filter(({ distance }) => distance < Infinity)
      .sort((a, b) => a.distance - b.distance || a.seconds - b.seconds)
    let elapsed = 0
    for (const { distance, job, seconds } of queue) {
      elapsed += seconds
      // No complete run has had this test yet.
      const isNew = job.file === file && !job.batch && !(job.name in DURATIONS)
      const turn = (isNew ? 1 : elapsed) * (1 + distance) * (1 + age / HALF_AGE)
      if (turn < (turns.get(job)?.turn ?? Infinity)) turns.set(job, { turn, file })
    }
  }
  return new Map([...turns].sort(([, a], [, b]) => a.turn - b.turn).map(([job, { file }]) => [job, file]))
}
