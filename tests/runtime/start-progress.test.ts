import { expect, it } from 'vitest'
import type { Process, ProcessFactory, ProcessSpec } from '../../src/contract/process.ts'
import type { StartCounts } from '../../src/contract/runtime.ts'
import { trackStartProgress } from '../../src/runtime/engine/start-progress.ts'

it('[P1] tells of each process that it is made, and that it has run; not of a start again', async () => {
  const told: StartCounts[] = []
  let steps = 0
  const factory: ProcessFactory = {
    create: ({ name }): Process | Promise<Process> => {
      const process: Process = {
        step: () => {
          steps++
          return { outputs: [], deadline: null }
        },
        checkpoint: () => null,
        restore: () => {},
        kill: () => {},
      }
      return name === 'late' ? Promise.resolve(process) : process
    },
  }
  const watched = trackStartProgress(2, (starting) => told.push(starting))(factory)
  const make = (name: string): Process | Promise<Process> => watched.create({ name } as ProcessSpec)
  const processes = [await make('web'), await make('late')]
  for (const process of [...processes, ...processes]) await process.step(0, [])
  await (await make('web')).step(0, [])
  expect(steps).toBe(5)
  expect(told.map(({ made, started }) => [made, started])).toEqual([
    [1, 0],
    [2, 0],
    [2, 1],
    [2, 2],
  ])
})
