import type { LabEvent } from '../../../../src/contract/events.ts'
import type { FunctionSettings } from '../../../../src/contract/functions.ts'
import type { Lab } from '../../../../src/contract/lab.ts'
import { SECOND } from '../../../../src/lib/time.ts'
import { get, lab, makeWorld, service } from '../../../kernel/fake-process.ts'

const modelled = (
  memoryMb: number,
  initMs: number,
  durationMs: number,
  more: Partial<FunctionSettings> = {},
): FunctionSettings => ({
  cloud: 'aws',
  handler: 'app.handler',
  memoryMb,
  timeoutMs: 10_000,
  packageBytes: 0,
  modelled: { initMs, durationMs },
  ...more,
})

/** A function behind an API, and one that works on events and has a limit. */
export const functionsLab = (): Lab =>
  lab(
    service('checkout', {
      broker: 'lambda',
      function: modelled(512, 700, 120),
      ports: [8080],
      published: [{ host: 9000, container: 8080 }],
    }),
    service('thumbnails', {
      broker: 'lambda',
      function: modelled(1769, 1200, 900, { reserved: 5 }),
      ports: [8080],
      published: [{ host: 9001, container: 8080 }],
    }),
  )

/** A minute of steady load with a peak, on the real kernel. `peak`: requests at once, in the middle of the minute. */
export async function functionsRun(peak: number): Promise<{ lab: Lab; events: LabEvent[] }> {
  const lab = functionsLab()
  const world = makeWorld({ scripts: {}, lab, files: {} })
  await world.boot()
  const call = (name: string): void =>
    world.apply(get(`http://${name}:8080/2015-03-31/functions/function/invocations`, { method: 'POST', body: '{}' }))
  for (let tenth = 10; tenth < 600; tenth++) {
    await world.runUntil((tenth * SECOND) / 10)
    call('checkout')
    if (tenth % 10 === 0) call('thumbnails')
    if (tenth === 300) for (let i = 0; i < peak; i++) call(i % 4 === 0 ? 'thumbnails' : 'checkout')
  }
  await world.runUntil(62 * SECOND)
  return { lab, events: [...world.log.events] }
}
