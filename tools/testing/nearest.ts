import { measureDistances } from './distance.ts'
import { DURATIONS, expectedSeconds } from './durations.ts'
import type { Job } from './jobs.ts'

/**
 * Returns the jobs that are near the changed files, in the order in which to run them, each with the file that it owes
 * its place to. `changes` has each file's age in commits.
 *
 * Each commit has a queue of jobs: the nearest to one of its files first, and of those the shortest. The queues advance
 * side by side, so that no commit takes all the time. A job's turn comes later if it is distant, and much later if the
 * commit is old, because a hundred commits would otherwise crowd out the latest.
 */
export function nearestJobs(root: string, jobs: Job[], changes: Map<string, number>): Map<Job, string> {
  const distancesFrom = measureDistances(root, jobs)
  const turns = new Map<Job, { turn: number; file: string }>()
  for (const [age, files] of Map.groupBy(changes.keys(), (file) => changes.get(file)!)) {
    const nearest = new Map<Job, { job: Job; distance: number; file: string }>()
    for (const file of files)
      for (const [i, distance] of distancesFrom(file).entries()) {
        const job = jobs[i]!
        if (distance < (nearest.get(job)?.distance ?? Infinity)) nearest.set(job, { job, distance, file })
      }
    const queue = [...nearest.values()].sort(
      (a, b) => a.distance - b.distance || expectedSeconds(a.job) - expectedSeconds(b.job),
    )
    let elapsed = 0
    for (const { job, distance, file } of queue) {
      elapsed += expectedSeconds(job)
      // No complete run has had this test yet.
      const isNew = job.file === file && !job.batch && !(job.name in DURATIONS)
      const turn = isNew ? age : elapsed * (1 + distance) * (1 + age) ** 2
      if (turn < (turns.get(job)?.turn ?? Infinity)) turns.set(job, { turn, file })
    }
  }
  return new Map([...turns].sort(([, a], [, b]) => a.turn - b.turn).map(([job, { file }]) => [job, file]))
}
