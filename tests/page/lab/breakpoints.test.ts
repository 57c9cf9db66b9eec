import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { lastBreakpoints } from '../../../src/page/lab/stores/breakpoints.ts'

const command = (line: number) => ({ type: 'breakpoints', places: [{ file: 'main.py', line }] })
const sent = (line: number) => ({ kind: 'command', command: command(line) }) as LabEvent

it('[DB6] finds the last breakpoints of a growing log without reading it again, and forgets them with the log', () => {
  let reads = 0
  const output = {
    get kind() {
      reads++
      return 'stdout'
    },
  } as unknown as LabEvent
  const [last, log] = [lastBreakpoints(), [output]]
  expect(last(log)).toBeUndefined()
  log.push(sent(1), sent(2), output)
  expect([last(log), last(log), reads]).toEqual([command(2), command(2), 2])
  expect(last(log.slice(0, 2))).toEqual(command(1))
  expect(last([])).toBeUndefined()
})
