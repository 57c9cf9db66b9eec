import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { ROOT } from '../../src/cli/system/paths.ts'
import type { Bench } from '../kit/bench.ts'
import { rounded } from '../kit/line.ts'
import { take, type Taken } from '../limits/command.ts'

const CHANGED = 'lessons/04-resilience/01-timeouts/checks'

export const bench: Bench = {
  name: 'course',
  measures: '`faultline check` on the whole course, after a change to the checks of one lesson',
  against: 'the same command before that, with nothing in the cache',
  unit: 's',
  better: 'less',
  budget: { text: '1.5 GB a sandbox', met: (line) => Number(line['sandbox_mb']) <= 1500 },
  rounds: 1,
  browser: false,
  async measure() {
    const copy = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-bench-'))
    try {
      for (const name of ['lessons', 'sandbox-templates'])
        fs.cpSync(path.join(ROOT, name), path.join(copy, name), { recursive: true })
      const all = await check(copy)
      const unchanged = await check(copy)
      for (const file of fs.globSync(path.join(copy, CHANGED, '*.py'))) fs.appendFileSync(file, '\n# changed\n')
      const changed = await check(copy)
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

async function check(course: string): Promise<Taken> {
  const taken = await take(course, ['check'])
  if (taken.code !== 0) throw new Error(`the course does not pass:\n${taken.output}`)
  return taken
}
