import type { Ns } from '../../../lib/time.ts'
import { listChildSpans, isOver, type Span } from '../../../views/reducers/index.ts'
import { resultWord, whatText } from './span-text.ts'

/** An arrow of a sequence diagram: a request or a response, from its sending to its arrival. */
export interface Step {
  from: string
  to: string
  sent: Ns
  arrived: Ns | null
  text: string
  isResponse: boolean
  isFailed: boolean
}

/** Returns all requests and responses that belong to a request, in the order of their sending. */
export function listSequenceSteps(root: Span, now: Ns): Step[] {
  const steps: Step[] = []
  const put = (span: Span): void => {
    const { from, to, start, arrived, answered, end, error, kind } = span
    steps.push({
      from,
      to,
      sent: start,
      arrived: arrived !== null && arrived <= now ? arrived : null,
      text: whatText(span),
      isResponse: false,
      isFailed: error !== null && arrived === null,
    })
    for (const child of listChildSpans(span, now)) put(child)
    if (isOver(span, now) && (kind !== 'message' || arrived !== null)) {
      // If the caller gave up, there is no response from the other side.
      const [sender, reader] = answered === null && kind !== 'message' ? [from, from] : [to, from]
      steps.push({
        from: sender,
        to: reader,
        sent: answered ?? end!,
        arrived: end,
        text: resultWord(span, now),
        isResponse: true,
        isFailed: error !== null || (span.status ?? 0) >= 500,
      })
    }
  }
  put(root)
  return steps.sort((a, b) => a.sent - b.sent)
}

/** Returns the participants in order of appearance. */
export const listParticipants = (steps: readonly Step[]): string[] => [
  ...new Set(steps.flatMap(({ from, to }) => [from, to])),
]
