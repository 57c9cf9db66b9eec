import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { readExported } from '../../src/cli/commands/export.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { makeClass } from '../../tools/grading/class.ts'
import { BUNDLE, gradeClass } from '../../tools/grading/run.ts'
import { writeClass } from '../../tools/grading/write.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { times, type Bench } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'
import { checkNatively, QUICKEST } from '../peers/checks.ts'

const LESSON = `${ROOT}/lessons/04-resilience/01-timeouts`

export const bench: Bench<{ solutions: number; nativeChecks: string }> = {
  name: 'grade',
  measures:
    '`faultline grade` on a class of 28 who have solved the timeouts lesson, each in their own way (ten checks, two seeds): its whole time, by 28',
  against: 'the ten checks of one of them, once each, natively: CPython, uvicorn, toxiproxy and pytest in real time',
  unit: 'ms',
  better: 'less',
  budget: times(50),
  rounds: 3,
  full: { solutions: 28, nativeChecks: '' },
  short: { solutions: 1, nativeChecks: QUICKEST },
  browser: false,
  startsPeer: true,
  async measure({ rounds, solutions, nativeChecks, withPeer }) {
    const peer = withPeer ? [await checkNatively(await readExported(LESSON, true), nativeChecks)] : []
    const solved = makeClass([await loadLesson(LESSON)], 80, 1)
      .filter(({ expected }) => expected.is === 'right')
      .slice(0, solutions)
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-bench-'))
    try {
      writeClass(path.join(folder, 'class'), solved)
      const ours: number[] = []
      let memory = 0
      for (let round = 0; round < rounds; round++) {
        const { code, seconds, peakMb, stderr } = await gradeClass(
          path.join(folder, 'class'),
          path.join(folder, String(round)),
          { program: BUNDLE },
        )
        if (code !== 0) throw new Error(`the class was not graded:\n${stderr.slice(-2000)}`)
        ours.push((1000 * seconds) / solved.length)
        memory = Math.max(memory, peakMb)
      }
      return { ours, peer, extra: { a_minute: rounded(60_000 / median(ours)), peak_mb: rounded(memory) } }
    } finally {
      fs.rmSync(folder, { recursive: true })
    }
  },
}
