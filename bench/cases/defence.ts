import fs from 'node:fs'
import path from 'node:path'
import { drawChallenges } from '../../src/checks/defence/draw.ts'
import { buildStarterFiles } from '../../src/contract/milestones.ts'
import { loadLesson, loadWorld } from '../../src/course/lesson/load.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { withPackagesOrWarn } from '../../src/node/packages/provide-packages.ts'
import { readDefender } from '../../src/node/python-sources.ts'
import { createProcessRuntime } from '../../src/node/sandbox/index.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { runRequest } from '../../src/runtime/run-request.ts'
import type { Bench } from '../kit/bench.ts'
import { rounded } from '../kit/line.ts'

export const bench: Bench<{ lessons: string }> = {
  name: 'defence',
  measures: "from the verdict on a milestone's solution to the first challenge of its defence",
  against: 'the verdict itself',
  unit: 's',
  better: 'less',
  budget: { text: '10 s', met: (line) => line.ours <= 10 },
  rounds: 1,
  full: { lessons: '*/*-project-[1-6]' },
  short: { lessons: '*/01-timeouts' },
  browser: false,
  async measure({ lessons }) {
    const waits = []
    for (const id of fs.globSync(lessons, { cwd: path.join(ROOT, 'lessons') }).sort())
      waits.push(await measureWaits(path.join(ROOT, 'lessons', id)))
    const ours = waits.map(({ first }) => first)
    return { ours, peer: waits.map(({ verdict }) => verdict), extra: { slowest_s: rounded(Math.max(...ours)) } }
  },
}

async function measureWaits(folder: string): Promise<{ verdict: number; first: number }> {
  const { lesson } = await loadLesson(folder)
  const files = overlay(buildStarterFiles(lesson), lesson.solution)
  const run = runRequest(files, await withPackagesOrWarn(folder, files, readLab(files).lab!), lesson.seeds[0]!)
  const [world, program] = [(await loadWorld(folder)) ?? undefined, await readDefender()]
  const runtime = createProcessRuntime()
  try {
    const began = performance.now()
    await runtime.check({ run, checks: lesson.checks, seeds: [run.seed] }, { result() {}, log() {} }, world)
    const passed = performance.now()
    const { done } = await drawChallenges({ lesson, run, runtime, world }, { program, seed: '1', count: 1 }).next()
    if (done) throw new Error(`${lesson.id} has no challenge`)
    return { verdict: (passed - began) / 1000, first: (performance.now() - passed) / 1000 }
  } finally {
    runtime.dispose()
  }
}
