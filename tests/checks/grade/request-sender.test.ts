import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { CheckMistake, type RequestOf } from '../../../src/checks/grade/judge-protocol.ts'
import { RequestSender } from '../../../src/checks/grade/request-sender.ts'
import type { GradeWorld } from '../../../src/checks/grade/advance-time.ts'

const REQUEST: RequestOf<'send'> = {
  op: 'send',
  method: 'GET',
  url: 'http://orders:8001/',
  headers: [],
  body: '',
  timeout: 1,
  times: 1,
  every: 0,
  seconds: 0,
}

it('[G2] a call whose answers are more than a check can hold is its own mistake, and no failure of the service', async () => {
  const text = 'x'.repeat(101e6)
  let tell: (event: LabEvent) => void = () => {}
  let hear: (request: string, text: string) => void = () => {}
  const world = {
    hearBodies(listener) {
      hear = listener
    },
    now: 0,
    ended: null,
    log: { events: [], hash: () => '' },
    nextTime: () => null,
    runUntil: async () => 'idle',
    apply(command) {
      if (command.type !== 'http') return
      const { id } = command.request
      hear(id, text)
      tell({
        kind: 'http.response',
        request: id,
        status: 200,
        headers: [],
        body: { text: 'x', size: text.length },
        seq: 0,
        t: 0,
      } as unknown as LabEvent)
    },
  } as Partial<GradeWorld> as GradeWorld
  const traffic = new RequestSender(world)
  tell = (event) => traffic.onEvent(event)
  const [answer] = await traffic.send(REQUEST)
  expect(answer!.text.length).toBe(text.length)
  await expect(traffic.send({ ...REQUEST, times: 2 })).rejects.toThrow(CheckMistake)
  expect(await traffic.send(REQUEST)).toHaveLength(1)
})
