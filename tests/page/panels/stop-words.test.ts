import { expect, it } from 'vitest'
import { matchesBreakpoint } from '../../../src/contract/breakpoint.ts'
import { readStop, stopChoices, stopLike } from '../../../src/page/panels/shared-state/breakpoint-text.ts'
import { script } from '../../views/reducers/events.ts'

/** A log in which payments fails once and crashes. */
function log() {
  const log = script()
  log.start(0, 'payments')
  for (const status of [200, 503])
    log.response(1, 2, log.request(0, 1, 'orders', 'payments'), 'orders', 'payments', status)
  log.add(3, 'payments', 'process.exit', { code: 137, cause: 'crash', detail: '' })
  log.add(4, 'payments', 'process.exit', { code: 0, cause: 'stop', detail: '' })
  return log.events
}

it.each([
  ['the first 503 from payments', [4]],
  ['503 from payments', [4]],
  [' An error  from payments ', [4]],
  ['200 from orders', []],
  ['request to payments', [1, 3]],
  ['payments crashes', [5]],
  ['payments restarts', [0]],
  ['process.exit of payments', [5, 6]],
  ['http.response', [2, 4]],
])('[U16] a run stops at “%s”', (words, seqs) => {
  expect(
    log()
      .filter((event) => matchesBreakpoint(event, readStop(words)!))
      .map(({ seq }) => seq),
  ).toEqual(seqs)
})

it('[U16] what is no event is refused, and all that is offered is understood', () => {
  for (const words of ['', 'payments', '503', '99 from payments', 'something odd happens in payments'])
    expect(readStop(words), words).toBeNull()
  for (const words of stopChoices(['orders', 'payments'], true)) expect(readStop(words), words).not.toBeNull()
})

it('[U16] an event’s own words stop at events like it', () => {
  for (const event of log()) expect(matchesBreakpoint(event, readStop(stopLike(event))!), stopLike(event)).toBe(true)
})
