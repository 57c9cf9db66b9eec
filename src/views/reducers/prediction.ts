import type { LabEvent } from '../../contract/events.ts'
import type { Prediction } from '../../contract/lesson-steps.ts'
import { metConditions } from './step-conditions.ts'
import { durationText, statusText, withSeconds } from './index.ts'

/** [D3] Returns the first answer whose conditions all come true in the log, or null if there is none. */
export function findTrueAnswer(choices: Prediction['choices'], events: readonly LabEvent[]): number | null {
  const found = choices.findIndex(({ when }) => {
    const reducer = metConditions(when)
    return reducer.apply(reducer.create(), events).met.size === when.length
  })
  return found < 0 ? null : found
}

const MAX_BODY_LENGTH = 160

/** Describes how the last request ended. */
export function describeEnding(events: readonly LabEvent[]): { event: LabEvent; says: string; body: string } | null {
  const event = events.findLast((earlier) =>
    earlier.kind === 'http.response' || earlier.kind === 'http.failed' || earlier.kind === 'client.failed'
      ? earlier.request !== undefined
      : false,
  )
  if (event?.kind !== 'http.response' && event?.kind !== 'http.failed' && event?.kind !== 'client.failed') return null
  const sent = events.find(
    (earlier) =>
      earlier.kind === 'command' && earlier.command.type === 'http' && earlier.command.request.id === event.request,
  )
  const after = sent === undefined ? '' : ` after ${durationText(event.t - sent.t)}`
  if (event.kind !== 'http.response')
    return { event, says: `There was no response${after}: ${withSeconds(event.error)}.`, body: '' }
  const status = statusText(event.status)
  // The body of a server error often only repeats the status.
  const text = status.endsWith(event.body.text) ? '' : event.body.text
  return {
    event,
    says: `${event.to} returned ${status}${after}.`,
    body: text.length > MAX_BODY_LENGTH ? `${text.slice(0, MAX_BODY_LENGTH)}…` : text,
  }
}
