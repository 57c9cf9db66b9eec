import type { LabEvent } from '../../contract/events.ts'
import type { CueOf } from '../../contract/lesson-script.ts'
import type { Prediction } from '../../contract/lesson-steps.ts'
import { describeEnding, findTrueAnswer } from '../../views/reducers/prediction.ts'
import type { Mistake } from './moves.ts'

/** A status as an answer would name it. "200 ms" and "500 orders" are none. */
const STATUS =
  /(?<=^|\b(?:[Aa]n?|with|returns|gets|status) )`?([1-5]\d\d)`?(?=$|[,.:;]| [A-Z]| (?:and|after|with|at)\b)/g

/** [D61] Compares the answer that the author has marked with the one that the page would confirm. */
export function judgePrediction(
  { choices }: Prediction,
  { line, answers }: CueOf<'prediction'>,
  events: readonly LabEvent[],
): { outcome: string; mistakes: Mistake[] } {
  const happened = findTrueAnswer(choices, events)
  const says = describeEnding(events)?.says ?? 'No request has ended.'
  const quoted = (i: number | null): string => (i === null ? 'none of the answers' : `“${choices[i]!.text}”`)
  const outcome = `${quoted(happened)}: ${says}`
  const wrong = (at: number, message: string, help: string) => ({ outcome, mistakes: [{ line: at, message, help }] })

  const marked = answers.flatMap(({ isMarked }, i) => (isMarked ? i : []))
  if (marked.length !== 1)
    return wrong(
      line,
      `this prediction has ${marked.length || 'no'} marked answers. The lab confirms ${outcome}`,
      'Write `- [x]` before the one answer that is right for the code at this point of the text.',
    )
  const right = marked[0]!
  if (right !== happened)
    return wrong(
      answers[right]!.line,
      `the marked answer is ${quoted(right)}, but the lab confirms ${outcome}`,
      'The page confirms the first answer whose `when:` lines all come true. Correct those lines, or the mark.',
    )
  const named = [...choices[right]!.text.matchAll(STATUS)].map(([, status]) => Number(status))
  const got = events.flatMap((event) => (event.kind === 'http.response' ? event.status : []))
  if (named.length > 0 && !named.some((status) => got.includes(status)))
    return wrong(
      answers[right]!.line,
      `the marked answer names the status ${named[0]}, which no response has. ${says}`,
      'Correct its words, and give it a `when:` line that says the same.',
    )
  return { outcome, mistakes: [] }
}
