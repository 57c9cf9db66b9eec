import fs from 'node:fs'
import path from 'node:path'
import type { Files } from '../../src/contract/files.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { measureWaits, type Waits } from '../browser/locating-waits.ts'
import { withDevice, type Device } from '../browser/take-lesson.ts'
import type { Bench } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'

interface Sizes extends Device {
  /** A regular expression for the ids of the lessons to take. */
  only: string
  /** Of these, every so many are taken. */
  every: number
}

export const bench: Bench<Sizes> = {
  name: 'locate',
  measures: 'in Chromium, from the verdict on a mutant to the function in which it is wrong',
  against: 'the verdict itself',
  unit: 's',
  better: 'less',
  budget: {
    text: 'function 5 s, line 20 s',
    met: (line) => line.ours <= 5 && Number(line['line_s']) <= 20,
  },
  rounds: 1,
  full: { gigabytes: 8, only: '', every: 9 },
  short: { gigabytes: 8, only: '01-first-endpoint', every: 1 },
  browser: true,
  async measure(plan) {
    const taken: Waits[] = []
    await withDevice(plan, async (tab) => {
      for (const [id, files] of (await listMistakes(plan.only)).filter((_, i) => i % plan.every === 0)) {
        taken.push(await measureWaits(tab, id, files, plan.warmUp))
        process.stderr.write(
          `  ${id}: ${Object.entries(taken.at(-1)!)
            .map(([name, s]: [string, number | null]) => `${name} ${s?.toFixed(1) ?? 'none'}`)
            .join(', ')}\n`,
        )
      }
    })
    const all = (name: keyof Waits): number[] => taken.flatMap((one) => one[name] ?? [])
    return {
      ours: all('function'),
      peer: all('verdict'),
      extra: {
        mistakes: taken.length,
        functions: all('function').length,
        lines: all('line').length,
        line_s: rounded(median(all('line'))),
        interrupting_times: rounded(median(taken.map(({ verdict, interrupting }) => interrupting / verdict))),
      },
    }
  },
}

/** Returns each lesson's middle mutant, of those that change only Python. */
async function listMistakes(only: string): Promise<[string, Files][]> {
  const ids = fs
    .globSync('*/*/mutants', { cwd: path.join(ROOT, 'lessons') })
    .map((folder) => path.dirname(folder).replaceAll(path.sep, '/'))
  const found: [string, Files][] = []
  for (const id of ids.filter((one) => new RegExp(only).test(one)).sort()) {
    const { lesson, mutants } = await loadLesson(path.join(ROOT, 'lessons', id))
    const inPython = mutants.filter(({ overlay }) => Object.keys(overlay).every((file) => file.endsWith('.py')))
    const mutant = inPython[Math.floor(inPython.length / 2)]
    if (mutant) found.push([id, { ...lesson.solution, ...mutant.overlay }])
  }
  return found
}
