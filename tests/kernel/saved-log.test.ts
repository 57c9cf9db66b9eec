import { expect, it } from 'vitest'
import type { LabEvent } from '../../src/contract/events.ts'
import { Log } from '../../src/kernel/log.ts'
import { loadLog, saveLog } from '../../src/runtime/engine/saved/saved-log.ts'

const event = (seq: number): LabEvent => ({ kind: 'problem', seq, t: seq, process: 'web', code: 'x', message: 'y' })

it('[C5] a saved log continues with the same hash, whatever version of the library computes it', () => {
  const [original, resumed] = [new Log(), new Log()]
  for (let seq = 0; seq < 5; seq++) original.append(event(seq))
  original.letGo(5)
  resumed.rewind(loadLog(structuredClone(saveLog(original.mark()))))
  for (const log of [original, resumed]) log.append(event(5))
  expect(resumed.hash()).toBe(original.hash())
})
