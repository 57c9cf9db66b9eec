import { expect, it } from 'vitest'
import { toRealisticCommands } from '../../../src/checks/search/real-faults.ts'
import type { Injected } from '../../../src/checks/scenario/schedule.ts'
import type { LabService } from '../../../src/contract/lab.ts'
import type { World } from '../../../src/kernel/index.ts'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { booted, factoryOf, lab, printed, service, type Script } from '../../kernel/fake-process.ts'
import { client, link } from '../../kernel/faulty.ts'
import { echoServer } from '../../kernel/scripts.ts'

async function inject(world: World, injected: Injected): Promise<void> {
  for (const { at, command } of toRealisticCommands([injected], 10 * SECOND)) {
    await world.runUntil(at)
    world.apply(command)
  }
  await world.runUntil(10 * SECOND)
}

/** Prints its command, and the files that it has found in its container. */
const teller: Script<Record<string, never>> = {
  memory: () => ({}),
  step({ inputs, spec, out }) {
    if (!inputs.some(({ kind }) => kind === 'start')) return
    out({ kind: 'stdout', text: `${spec.argv[0]} with ${String(spec.left)}` })
    if (spec.argv[0] === 'seed') out({ kind: 'exit', code: 0, cause: 'exit', detail: '' })
  },
}

it.each<Partial<LabService>>([{}, { restart: { after: 'any' } }])(
  '[E1] [P3] a crashed service comes back once, with its files and without its set-up: %j',
  async (policy) => {
    const step = { environment: {}, cwd: '/app', failed: null }
    const steps: LabService['steps'] = [
      { ...step, argv: ['seed'], ok: 1, isSetUp: true },
      { ...step, argv: ['serve'], ok: null },
    ]
    const scripts = factoryOf({ a: teller })
    const world = await booted({
      scripts: {},
      lab: lab(service('a', { steps, ...policy })),
      factory: {
        create: async (spec) => ({ ...(await scripts.create(spec)), leave: () => `files of ${spec.argv[0]}` }),
      },
    })
    await inject(world, { at: SECOND, kind: 'crash', id: 'f', process: 'a', restartAfter: SECOND })
    expect(printed(world, 'a')).toEqual([
      'seed with undefined',
      'serve with files of seed',
      'serve with files of serve',
    ])
  },
)

it('[E1] a connection that has lost bytes does not go on with a gap', async () => {
  const world = await booted({ scripts: { a: client([500, 1100, 3000]), b: echoServer() } })
  const command = { type: 'arm', id: 'f', spec: { type: 'timeout' }, scope: { ...link, duration: 200 } } as const
  await inject(world, { at: 1000 * MS, kind: 'fault', id: 'f', command })
  expect(printed(world, 'a')).toEqual(['500.5 b: GET /500 HTTP/1.1'])
})
