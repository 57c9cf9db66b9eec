import { describe, expect, it } from 'vitest'
import type { WorldCommand } from '../../../src/contract/commands.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { extractCommands } from '../../../src/contract/extract-commands.ts'
import type { FaultSpec } from '../../../src/contract/faults.ts'
import { createConcealer, revealTrigger } from '../../../src/page/incidents/stores/conceal-trigger.ts'
import { booted, get } from '../../kernel/fake-process.ts'
import { client } from '../../kernel/faulty.ts'
import { echoServer } from '../../kernel/scripts.ts'

const SECOND = 1e9
const inject = (spec: FaultSpec, id = 'trigger'): [WorldCommand, WorldCommand] => [
  { type: 'arm', id, spec, scope: { to: 'b' } },
  { type: 'clear', id },
]

/** The log of a lab in which a service and a customer call `b` between each two commands. */
async function logOf(...commands: WorldCommand[]): Promise<readonly LabEvent[]> {
  const world = await booted({ scripts: { a: client([1500]), b: echoServer() } })
  for (const [i, command] of commands.entries()) {
    await world.runUntil((i + 1) * SECOND)
    world.apply(command)
    world.apply(get('http://b:8000/'))
  }
  await world.runUntil(Infinity)
  return world.log.events
}

const listEffects = (log: readonly LabEvent[]) =>
  log.flatMap((event) =>
    /^(command|note|fault)/.test(event.kind)
      ? []
      : [[event.seq, event.t, event.kind, 'status' in event && event.status]],
  )
const listCommands = (log: readonly LabEvent[]) => extractCommands(log).map(({ command }) => command.type)

describe('[IP10] a concealed trigger', () => {
  it.each<[string, WorldCommand[]]>([
    ['an outage', inject({ type: 'down' })],
    ['a reset', inject({ type: 'reset_peer' })],
    ['a lost response', inject({ type: 'timeout', timeout: 0, direction: 'downstream' })],
    ['a delay', inject({ type: 'http_delay', fixedDelay: 200 })],
    ['a proxy’s error', inject({ type: 'http_abort', httpStatus: 503 })],
    ['a service’s error', inject({ type: 'http_abort', httpStatus: 500, json: '{}' })],
    ['a duplicate', inject({ type: 'duplicate', percent: 100 })],
    [
      'a crash',
      [
        { type: 'crash', process: 'b' },
        { type: 'restart', process: 'b' },
      ],
    ],
  ])('leaves the effects of %s, and no mark of the lab', async (_, commands) => {
    const log = await logOf(...commands)
    const shown = log.map(createConcealer(extractCommands(log)))
    // What a service prints is its own affair.
    const ofLab = shown.filter(({ kind }) => kind !== 'stdout')
    expect(JSON.stringify(ofLab).match(/.{0,60}(\bfault\b|trigger).{0,30}/gi)).toBeNull()
    expect(listCommands(shown)).toEqual(['http', 'http'])
    expect(listEffects(shown)).toEqual(listEffects(log))
    expect(revealTrigger(shown)).toEqual(log)
  })

  it('is not named as the reason for a lost query', async () => {
    const log = await logOf(...inject({ type: 'down' }))
    const { detail } = log.find((event) => event.kind === 'net.refused')!
    const event = { ...log[0]!, aside: { trips: [{ lost: detail }] } } as LabEvent
    expect(createConcealer(extractCommands(log))(event).aside?.trips).toEqual([{ lost: 'the connection failed' }])
  })

  it('is not named as a broker’s reason for a redelivery', async () => {
    const log = await logOf(...inject({ type: 'redelivery' }))
    const conceal = createConcealer(extractCommands(log))
    const requeueAt = (t: number) => ({ t, kind: 'bus.requeue', reason: 'delivered again by a fault' }) as LabEvent
    expect(conceal(requeueAt(SECOND))).toMatchObject({ reason: 'no known reason' })
    expect(conceal(requeueAt(9 * SECOND))).toEqual(requeueAt(9 * SECOND))
  })

  it('conceals nothing that the learner does afterwards', async () => {
    const crash: WorldCommand[] = [
      { type: 'crash', process: 'b' },
      { type: 'restart', process: 'b' },
    ]
    const log = await logOf(...inject({ type: 'down' }), ...crash, ...inject({ type: 'down' }, 'mine'), ...crash)
    const shown = log.map(createConcealer(extractCommands(log).filter(({ t }) => t < 5 * SECOND)))
    const afterwards = (events: readonly LabEvent[]) => events.filter(({ t }) => t >= 5 * SECOND)
    expect(afterwards(shown)).toEqual(afterwards(log))
  })
})
