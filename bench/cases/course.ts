import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Bench } from '../kit/bench.ts'
import { rounded } from '../kit/line.ts'
import { take, type Taken } from '../limits/command.ts'

const FIRST = 'lessons/01-rest-apis/01-first-endpoint'

export const bench: Bench<{ only: string[]; edited: string }> = {
  name: 'course',
  measures: '`faultline check` on the whole course, after a change to the checks of one lesson',
  against: 'the same command before that, with nothing in the cache',
  unit: 's',
  better: 'less',
  budget: { text: '1.5 GB a sandbox', met: (line) => Number(line['sandbox_mb']) <= 1500 },
  rounds: 1,
  full: { only: [], edited: 'lessons/04-resilience/01-timeouts' },
  short: { only: [FIRST], edited: FIRST },
  browser: false,
  async measure({ only, edited }) {
    const copy = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-bench-'))
    try {
      for (const name of ['lessons', 'sandbox-templates'])
        fs.cpSync(path.join(ROOT, name), path.join(copy, name), { recursive: true })
      const all = await check(copy, only)
      const unchanged = await check(copy, only)
      for (const file of fs.globSync(path.join(copy, edited, 'checks/*.py'))) fs.appendFileSync(file, '\n# changed\n')
      const changed = await check(copy, only)
      return {
        ours: [changed.wallS],
        peer: [all.wallS],
        extra: { unchanged_s: rounded(unchanged.wallS), sandbox_mb: rounded(all.largestMb) },
      }
    } finally {
      fs.rmSync(copy, { recursive: true })
    }
  },
}

async function check(course: string, only: string[]): Promise<Taken> {
  const taken = await take(course, ['check', ...only])
  if (taken.code !== 0) throw new Error(`the course does not pass:\n${taken.output}`)
  return taken
}
