import fs from 'node:fs'
import { enableCompileCache } from 'node:module'
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { listFiles } from '../../src/node/system/files.ts'
import { EDITOR, IMAGE } from '../../src/node/system/paths.ts'
import { exclusively } from '../mutex.ts'
import { isFresh, runStep } from '../steps.ts'
import { Schedule, type Plan } from './schedule.ts'
import { COMPILE_CACHE, Workers } from './workers.ts'

export type Make = Schedule['make']

/** Each process of the pool takes up to a gigabyte, and more than these would find no work. */
const MAX_WORKERS = 4

/** Lets `work` make tasks of the plan that a module exports as PLAN, while no other process of this project does. */
export async function followPlan(module: URL, work: (make: Make) => Promise<void>): Promise<void> {
  enableCompileCache(COMPILE_CACHE)
  const { PLAN } = (await import(module.href)) as { PLAN: Plan }
  await exclusively('set-up', async () => {
    removeLeftovers()
    const workers = new Workers(module)
    const schedule = new Schedule(PLAN, {
      size: Math.min(availableParallelism(), MAX_WORKERS),
      isFresh,
      async run(name, step, made) {
        const { runs } = PLAN[name]!
        await (runs === 'here' ? runStep(step) : workers.run(name, made, { isPooled: runs === undefined }))
      },
    })
    try {
      await work(schedule.make)
    } finally {
      await schedule.settled()
      await workers.close()
    }
  })
}

/** Deletes the half-written files of a set-up that was killed. No other process writes here now. */
function removeLeftovers(): void {
  for (const folder of [IMAGE, EDITOR])
    for (const name of listFiles(folder)) if (name.endsWith('.tmp')) fs.rmSync(path.join(folder, name), { force: true })
}
