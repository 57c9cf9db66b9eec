import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Job } from './jobs.ts'

/** The seconds that each job took. They are committed, so that all machines divide the jobs in the same way. */
export const DURATIONS = 'tools/testing/durations.json'
const OF_NEW_JOB = 60

const file = path.join(ROOT, DURATIONS)
const saved = JSON.parse(fs.readFileSync(file, 'utf8')) as Record<string, number>

export const expectedSeconds = (job: Job): number => saved[job.name] ?? OF_NEW_JOB

export const totalSeconds = (jobs: Iterable<Job>): number =>
  [...jobs].reduce((sum, job) => sum + expectedSeconds(job), 0)

export function saveDurations(jobs: Job[], measured: (job: Job) => number | undefined): void {
  const entries = jobs.map((job) => [job.name, measured(job) ?? saved[job.name]])
  fs.writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`)
}
