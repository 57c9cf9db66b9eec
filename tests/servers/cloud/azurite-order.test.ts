import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { listVisibleMessages, type Message } from '../../../src/servers/cloud/azurite/queue.ts'

it('[Q6] a queue of Azurite hands out the messages that have been visible longest, and forgets expired ones', async () => {
  const now = 5
  const times = fc.array(fc.record({ visible: fc.nat(9), expires: fc.nat(20) }), { maxLength: 30 })
  await fc.assert(
    fc.property(times, fc.integer({ min: 1, max: 8 }), (given, most) => {
      const queue = given.map((one, i): Message => ({
        ...one,
        id: String(i),
        text: '',
        inserted: 0,
        receipt: '',
        count: 0,
      }))
      const current = queue.filter(({ expires }) => expires > now)
      const expected = current.filter(({ visible }) => visible <= now).sort((a, b) => a.visible - b.visible)
      expect(listVisibleMessages(queue, now, most)).toEqual(expected.slice(0, most))
      expect(queue).toEqual(current)
    }),
    { seed: 1 },
  )
})
