import { expect, it } from 'vitest'
import { classifyCallError } from '../../src/contract/call-error-kinds.ts'
import { splitLostRequest, withLostRequest } from '../../src/contract/call-errors.ts'

// The texts are written out, because stored logs have them.
it.each([
  ['connection refused: no service publishes port 80', 'refused', false],
  ['timed out connecting', 'timed out', true],
  ['timed out after 500 ms resolving', 'timed out', true],
  ['the connection timed out', 'timed out', false],
  ['the connection was reset; "GET /time" had not arrived', 'reset', false],
  ['the connection was closed before the answer was complete', 'closed', false],
  ['the caller closed the connection before the answer', 'closed', true],
  ['the caller reset the connection before the answer', 'reset', true],
  ['the caller timed out after 200 ms (DEADLINE_EXCEEDED)', 'timed out', true],
  ['the caller cancelled the call (CANCELLED)', 'cancelled', true],
  ['gave up connecting after 2 s', 'timed out', true],
  ['the server reset the call with error 2', 'reset', false],
])('classifies the failed call: %s', (error, cause, byCaller) => {
  expect(classifyCallError(error)).toEqual({ cause, byCaller })
})

it('does not classify an error by a name in it', () => {
  expect(classifyCallError('no such host: "timeouts"')).toBeNull()
})

it('takes a lost request out of an error again', () => {
  const error = 'the connection was reset'
  expect(splitLostRequest(withLostRequest(error, 'GET /a;b'))).toEqual({ error, request: 'GET /a;b' })
  expect(splitLostRequest(error)).toEqual({ error, request: null })
})
