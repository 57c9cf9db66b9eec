import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Job } from './jobs.ts'

export const DURATIONS_FILE = path.join(ROOT, 'tools/testing/durations.json')

/** The seconds that each job took. They are committed, so that all machines order and divide the jobs alike. */
export const DURATIONS = JSON.parse(fs.readFileSync(DURATIONS_FILE, 'utf8')) as Record<string, number>

export const expectedSeconds = (job: Job): number => DURATIONS[job.name] ?? (job.isQuick ? 2 : 60)

export const totalSeconds = (jobs: Iterable<Job>): number =>
  [...jobs].reduce((sum, job) => sum + expectedSeconds(job), 0)

/** Divides the jobs into shards that take about equally long. */
export function shardsOf(jobs: Job[], count: number): Job[][] {
  const shards = Array.from({ length: count }, (): Job[] => [])
  for (const job of jobs.toSorted((a, b) => expectedSeconds(b) - expectedSeconds(a)))
    shards.reduce((a, b) => (totalSeconds(b) < totalSeconds(a) ? b : a)).push(job)
  return shards
}
