import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import { SAVED } from './inputs/project-files.ts'
import type { Job } from './jobs.ts'

const file = path.join(ROOT, SAVED.durations)
/** The seconds that each job took. They are committed, so that all machines divide the jobs in the same way. */
const saved = JSON.parse(fs.readFileSync(file, 'utf8')) as Record<string, number>

export const savedSeconds = (name: string): number | undefined => saved[name]

export const expectedSeconds = (job: Job): number => saved[job.name] ?? (job.isQuick ? 2 : 60)

export const totalSeconds = (jobs: Iterable<Job>): number =>
  [...jobs].reduce((sum, job) => sum + expectedSeconds(job), 0)

/** Fewer jobs than this do not tell how fast a machine is. */
const MIN_SAMPLE = 50
/** A duration within this factor of the saved one is noise. */
const NOISE = 1.5

/**
 * Returns the durations to save. They are scaled to the machine on which the others were measured, so that a faster or
 * slower one does not change which tests are quick.
 */
export function mergedDurations(
  before: Record<string, number>,
  measured: Map<string, number | undefined>,
): Record<string, number> {
  const ratios = [...measured].flatMap(([name, seconds]) => (seconds && before[name] ? before[name] / seconds : []))
  const scale = ratios.length < MIN_SAMPLE ? 1 : ratios.sort((a, b) => a - b)[Math.floor(ratios.length / 2)]!
  return Object.fromEntries(
    [...measured].flatMap(([name, seconds]) => {
      const [old, scaled] = [before[name], seconds && Math.max(0.1, Number((seconds * scale).toPrecision(2)))]
      const isNews = scaled && !(old && Math.max(scaled / old, old / scaled) < NOISE)
      const kept = isNews ? Math.round(scaled * 10) / 10 : old
      return kept === undefined ? [] : [[name, kept]]
    }),
  )
}

export function saveDurations(measured: Map<string, number | undefined>): void {
  fs.writeFileSync(file, `${JSON.stringify(mergedDurations(saved, measured), null, 2)}\n`)
}
