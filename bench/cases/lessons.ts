import fs from 'node:fs'
import path from 'node:path'
import { DIST, ROOT } from '../../src/node/system/paths.ts'
import { measureWaits, type LessonWaits } from '../browser/lesson-waits.ts'
import { withDevice, type Device } from '../browser/take-lesson.ts'
import type { Bench } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'

const PROJECTS = { project_5_s: '05-observability/20-project-5', project_6_s: '09-ship-it/20-project-6' }

/** Each wait has a median, and a figure that nine lessons in ten stay within. */
const WAITS = {
  first_result: 'firstResult',
  step: 'step',
  paused_step: 'pausedStep',
  verdict: 'verdict',
  lab_start: 'labStart',
  first_check: 'firstCheck',
  lab_stall: 'labStall',
} as const

const GOALS = {
  first_result_s: 0.5,
  first_result_p90_s: 1.5,
  step_s: 0.8,
  step_p90_s: 2.5,
  paused_step_s: 0.1,
  paused_step_p90_s: 0.5,
  verdict_s: 3,
  verdict_p90_s: 8,
  lab_start_s: 2,
  project_5_s: 40,
  project_6_s: 60,
  peak_mb: 1650,
  median_peak_mb: 1250,
  download_mb: 20,
}

/** What a usual laptop reports. The number of cores limits the number of sandboxes. */
const CORES = 4

const PEAKS = { peak_mb: 'browser', page_peak_mb: 'page', sandbox_peak_mb: 'sandbox' } as const

interface Sizes extends Device {
  /** A regular expression for the ids of the lessons to take. */
  only: string
  pauseMs: number
}

/** The lessons that have a solution to check, which leaves out drills and exams. */
const lessonsMatching = (only: string): string[] =>
  fs
    .globSync('*/*/solution', { cwd: path.join(ROOT, 'lessons') })
    .map((folder) => path.dirname(folder).replaceAll(path.sep, '/'))
    .filter(
      (id) =>
        new RegExp(only).test(id) && !/^sitting:/m.test(fs.readFileSync(`${ROOT}/lessons/${id}/lesson.md`, 'utf8')),
    )
    .sort()

export const bench: Bench<Sizes> = {
  name: 'lessons',
  measures: 'every lesson in one tab of Chromium: the waits for its checks after an edit, start-up, and peak memory',
  against: 'nothing',
  unit: 's',
  better: 'less',
  budget: {
    text: 'first result 0.5 s (nine in ten 1.5 s), step 0.8 (2.5), after a pause 0.1 (0.5), verdict 3 (8), lab start 2; Project 5 40 s, Project 6 60 s; 1,650 MB (median 1,250); download 20 MB',
    met: (line) => Object.entries(GOALS).every(([name, most]) => Number(line[name]) <= most),
  },
  rounds: 1,
  full: { gigabytes: 8, cores: CORES, only: '', pauseMs: 5000 },
  short: { gigabytes: 8, cores: CORES, only: '01-first-endpoint', pauseMs: 0 },
  browser: true,
  forHosts: true,
  async measure(plan) {
    const taken: LessonWaits[] = []
    const cores = await withDevice(plan, async (tab) => {
      const pagePid = await tab.findPageProcess()
      for (const id of lessonsMatching(plan.only)) {
        taken.push(await measureWaits(tab, pagePid, id, plan.pauseMs))
        process.stderr.write(`  ${id}: ${describe(taken.at(-1)!)}\n`)
      }
      return tab.evaluate(() => navigator.hardwareConcurrency)
    })
    const sizes = taken[0]!.downloads.map((file) => fs.statSync(path.join(plan.site ?? DIST, file)).size)
    const projects = Object.entries(PROJECTS).flatMap(([name, project]) =>
      taken.filter(({ id }) => id === project).map(({ verdict }) => [name, rounded(verdict)] as const),
    )
    return {
      ours: taken.map(({ verdict }) => verdict),
      peer: [],
      extra: {
        gigabytes: plan.gigabytes,
        cores,
        lessons: taken.length,
        ...summarise(taken),
        ...Object.fromEntries(projects),
        ...summarisePeaks(taken),
        download_mb: rounded(sizes.reduce((sum, size) => sum + size, 0) / 1e6),
      },
    }
  },
}

function summarise(taken: LessonWaits[]): Record<string, number> {
  const figures: Record<string, number> = {}
  for (const [name, field] of Object.entries(WAITS)) {
    const times = taken.flatMap((one) => one[field] ?? []).sort((a, b) => a - b)
    if (times.length === 0) continue
    figures[`${name}_s`] = rounded(median(times))
    figures[`${name}_p90_s`] = rounded(times[Math.ceil(0.9 * times.length) - 1]!)
  }
  return figures
}

function summarisePeaks(taken: LessonWaits[]): Record<string, number> {
  const figures: Record<string, number> = {}
  for (const [name, part] of Object.entries(PEAKS))
    figures[name] = rounded(Math.max(...taken.map(({ peaks }) => peaks[part])))
  return { ...figures, median_peak_mb: rounded(median(taken.map(({ peaks }) => peaks.browser))) }
}

function describe(waits: LessonWaits): string {
  const times = Object.entries(WAITS).map(([name, field]) => `${name} ${waits[field]?.toFixed(2) ?? 'none'}`)
  const peaks = Object.entries(PEAKS).map(([name, part]) => `${name} ${waits.peaks[part].toFixed(0)}`)
  return [...times, ...peaks, `engines ${waits.engines}`].join(', ')
}
