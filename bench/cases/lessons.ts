import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import { HURRIED, takeLesson, withDevice, type Device, type Pace, type TakenLesson } from '../browser/take-lesson.ts'
import type { Bench } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'

const LARGEST_LESSON_ID = '09-ship-it/20-project-6'

interface Sizes extends Device, Pace {
  /** A regular expression for the ids of the lessons to take. */
  only: string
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
  measures:
    'every lesson in one tab of Chromium: the median time of its first Check, and the peak memory of the browser',
  against: 'nothing',
  unit: 's',
  better: 'less',
  budget: {
    text: '2 s, nine in ten 6 s, 2,000 MB; Project 6: 5 s, 45 s, 1,500 MB',
    met: ({ ours, ...extra }) =>
      ours <= 2 &&
      Object.entries({ p90_s: 6, peak_mb: 2000, project_6_first_s: 5, project_6_s: 45, project_6_mb: 1500 }).every(
        ([name, most]) => Number(extra[name]) <= most,
      ),
  },
  rounds: 1,
  full: { gigabytes: 8, only: '', readingMs: 1000, watchingMs: 2000, pauseMs: 4000, verdictMs: 0 },
  short: { gigabytes: 8, only: '01-first-endpoint', ...HURRIED },
  browser: true,
  async measure(plan) {
    const taken: TakenLesson[] = []
    await withDevice(plan, async (tab) => {
      for (const id of lessonsMatching(plan.only)) taken.push(await takeLesson(tab, id, plan))
    })
    const largest = taken.find(({ id }) => id === LARGEST_LESSON_ID)
    const others = taken.length > 1 ? taken.filter((one) => one !== largest) : taken
    const times = others.map(({ all }) => all).sort((a, b) => a - b)
    return {
      ours: times,
      peer: [],
      extra: {
        gigabytes: plan.gigabytes,
        p90_s: rounded(times[Math.ceil(0.9 * times.length) - 1]!),
        first_result_s: rounded(median(others.map(({ first }) => first))),
        peak_mb: rounded(Math.max(...taken.map(({ peak }) => peak))),
        ...(largest && {
          project_6_first_s: rounded(largest.first),
          project_6_s: rounded(largest.all),
          project_6_mb: rounded(largest.peak),
        }),
      },
    }
  },
}
