import type { HttpRequest } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { CheckResult } from '../../contract/grade.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { isOutcome, type Outcome } from './request-sender.ts'

/** What a failed check has said, and `seq` of the responses that its variables still held, innermost first. */
export interface Failure extends Pick<CheckResult, 'message' | 'explanation'> {
  lookedAt: readonly number[]
}

interface Sent {
  request: HttpRequest
  outcome: Outcome
  elapsed: Ns
}

/** Messages shorten long bodies, so only this many characters are looked for. */
const QUOTED = 80

/**
 * [G29] Returns the outcome of the request that a failure is about; undefined if it is about none. A check often sends
 * the same request several times and still holds the responses that were right, so each request is weighed by all that
 * the failure says about it. Of equals, the latest wins: a check stops at the first thing that is wrong.
 */
export function findFailingRequest(events: readonly LabEvent[], failure: Failure): Outcome | undefined {
  const weigh = scalesFor(failure)
  let best: { outcome: Outcome; weight: number } | undefined
  for (const sent of sentIn(events)) {
    const weight = weigh(sent)
    if (weight > 0 && weight >= (best?.weight ?? 0)) best = { outcome: sent.outcome, weight }
  }
  return best?.outcome
}

function* sentIn(events: readonly LabEvent[]): Generator<Sent> {
  const commands = new Map<string | undefined, { request: HttpRequest; t: Ns }>()
  for (const event of events) {
    if (event.kind === 'command' && event.command.type === 'http')
      commands.set(event.command.request.id, { request: event.command.request, t: event.t })
    const command = isOutcome(event) && commands.get(event.request)
    if (command) yield { request: command.request, outcome: event, elapsed: event.t - command.t }
  }
}

/** Returns a function that says how strongly the failure points to a request; 0 if it does not. */
function scalesFor({ message, explanation, lookedAt }: Failure): (sent: Sent) => number {
  // In "got 500, expected 503", only the first part describes what happened.
  const observed = message.replace(/\bexpected\b.*?(?=, but |\. [A-Z]|$)/g, '')
  const lines = explanation.split('\n')
  const asserted = lines.filter((line) => line.startsWith('E ')).join('\n')
  // pytest lists a function's arguments above its source, and separates the frames by a line of underscores.
  const innermost = lines.slice(lines.findLastIndex((line) => line.startsWith('_ _ _')) + 1).join('\n')
  const held = new Set(lookedAt)

  return ({ request, outcome, elapsed }) => {
    const seconds = (digits: number) => `${(elapsed / SECOND).toFixed(digits)} s`
    const isResponse = outcome.kind === 'http.response'
    const came = isResponse ? outcome.status : `no response (${outcome.error})`
    // As `Response.__repr__` in python/faultline/lab/records.py prints it.
    const repr = `<${request.method} ${request.url}: ${came} after ${seconds(3)}>`
    const quote = (isResponse ? outcome.body.text : outcome.error).trim().replace(/\s+/g, ' ')
    const path = request.url.replace(/^\w+:\/\/[^/]*/, '')
    const named = lastMention(observed, `${request.method} ${path}`)
    const evidence =
      (asserted.includes(repr) ? 8 : innermost.includes(repr) ? 4 : 0) +
      (quote.length > 4 && observed.includes(quote.slice(0, QUOTED)) ? (observed.includes(quote) ? 5 : 4) : 0) +
      // A message tells its story in order, so the last request in it is the one that went wrong.
      (named >= 0 ? 3 + named / observed.length : path.length > 1 && lastMention(observed, path) >= 0 ? 2 : 0)
    const support =
      (isResponse && lastMention(observed, String(outcome.status)) >= 0 ? 2 : 0) +
      ([3, 2, 1].some((digits) => lastMention(observed, seconds(digits)) >= 0) ? 2 : 0) +
      (held.has(outcome.seq) ? 1.5 : 0)
    // A status or a duration could be anybody's, unless the check still holds that response.
    return evidence > 0 || (held.has(outcome.seq) && support > 2) ? evidence + support : 0
  }
}

/** Returns the last position of the words, unless they are part of a longer path or number; -1 if there is none. */
function lastMention(text: string, words: string): number {
  for (let at = text.lastIndexOf(words); at >= 0; at = at === 0 ? -1 : text.lastIndexOf(words, at - 1)) {
    if (!/[\w./-]/.test(text[at - 1] ?? '') && !/^([\w/&=%-]|[.?]\w)/.test(text.slice(at + words.length))) return at
  }
  return -1
}
