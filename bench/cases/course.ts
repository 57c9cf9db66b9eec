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
  against: 'the same command before that, with --no-cache',
  unit: 's',
  better: 'less',
  budget: { text: '1.2 GB a sandbox', met: (line) => Number(line['sandbox_mb']) <= 1200 },
  rounds: 1,
  full: { only: [], edited: 'lessons/04-resilience/01-timeouts' },
  short: { only: [FIRST], edited: FIRST },
  browser: false,
  async measure({ only, edited }) {
    const copy = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-bench-'))
    try {
      for (const name of ['lessons', 'sandbox-templates'])
        fs.cpSync(path.join(ROOT, name), path.join(copy, name), { recursive: true })
      const all = await check(copy, ['--no-cache', ...only])
      const unchanged = await check(copy, only)
      // The cache outlives the copy, so the edit must differ from that of an earlier run.
      const edit = `\n# changed in ${path.basename(copy)}\n`
      for (const file of fs.globSync(path.join(copy, edited, 'checks/*.py'))) fs.appendFileSync(file, edit)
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

async function check(course: string, args: string[]): Promise<Taken> {
  const taken = await take(course, ['check', ...args])
  if (taken.code !== 0) throw new Error(`the course does not pass:\n${taken.output}`)
  return taken
}
