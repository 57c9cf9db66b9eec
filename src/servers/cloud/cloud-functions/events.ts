import { msToNs, SECOND } from '../../../lib/time.ts'
import { httpDecoder } from '../../../protocols/http/decoder.ts'
import type { ServerIo } from '../../server.ts'
import { acceptCall } from './calls.ts'
import type { CloudEvent, Due, State } from './state.ts'

/**
 * Events for Google's functions. One whose function fails is dropped, unless retries are on: then it is tried again
 * after 10 s to 600 s, for a day. Source: https://cloud.google.com/functions/docs/bestpractices/retries
 */
const [MIN_RETRY_SECONDS, MAX_RETRY_SECONDS] = [10, 600]
const DAY_S = 86_400

/** Takes an event, whose sender does not wait for the function. Retries are on if the settings say for how long. */
export function takeEvent(
  io: ServerIo,
  state: State,
  id: string,
  event: Pick<CloudEvent, 'method' | 'bytes' | 'from'>,
): void {
  const maxAgeS = state.settings.asynchronous?.maxAgeS ?? DAY_S
  state.events.set(id, { ...event, tries: 0, until: io.now + maxAgeS * SECOND })
  tryEvent(io, state, id)
}

export function tryEvent(io: ServerIo, state: State, id: string): void {
  const event = state.events.get(id)!
  event.tries++
  acceptCall(io, state, {
    id,
    how: 'event',
    caller: null,
    closes: false,
    method: event.method,
    bytes: event.bytes,
    since: io.now,
    response: httpDecoder('response', 0),
  })
}

/** An event that no instance had room for is always tried again, because the function has not seen it. */
export function onEventResult(io: ServerIo, state: State, id: string, result: 'done' | 'failed' | 'untried'): void {
  const event = state.events.get(id)!
  const isDone = result === 'done'
  const isRetried = result === 'untried' || state.settings.asynchronous !== undefined
  const at = io.now + msToNs(1000 * Math.min(MAX_RETRY_SECONDS, MIN_RETRY_SECONDS * 2 ** (event.tries - 1)))
  if (!isDone && isRetried && at < event.until) {
    io.invocation({ kind: 'function.retry', id, attempt: event.tries, at })
    io.at(at, { retry: id } satisfies Due)
    return
  }
  state.events.delete(id)
  if (!isDone)
    io.invocation({
      kind: 'function.dropped',
      id,
      reason: isRetried ? 'it was too old for another attempt' : 'the function failed, and retries are off',
    })
}
