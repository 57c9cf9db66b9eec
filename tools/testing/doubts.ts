import type { Inputs } from './inputs/inputs.ts'
import type { Job } from './jobs.ts'

/**
 * Returns the jobs whose digest does not describe what has just run, each with the reason. They get no record, so they
 * run again next time. `reads`: the files that each test file has opened.
 */
export function doubtsAbout(group: Job[], inputs: Inputs, reads: Map<string, string[]>): Map<Job, string> {
  const touched = inputs.touched()
  const doubts = new Map<Job, string>()
  for (const [test, jobs] of Map.groupBy(group, ({ file }) => file)) {
    const unknown = (reads.get(test) ?? []).filter((file) => jobs.every((job) => inputs.overlooks(job, file)))
    const places = [...new Set(unknown.map((file) => /^lessons\/[^/]+\/[^/]+\//.exec(file)?.[0] ?? file))]
    const named = places.length > 3 ? [...new Set(places.map((place) => place.replace(/\/.*/, '/')))] : places
    for (const job of jobs) {
      const changed = touched.find((file) => inputs.uses(job, file))
      if (changed !== undefined) doubts.set(job, `${changed} has changed during the run.`)
      else if (named.length > 0)
        doubts.set(job, `it reads files that it does not name. Add this line to ${test}: // @reads ${named.join(' ')}`)
    }
  }
  return doubts
}
