import { isDeepStrictEqual } from 'node:util'
import type { Answer, Question } from '../../contract/defence.ts'
import type { Db } from '../database/tables.ts'
import { HttpError, type Call } from '../http/route.ts'
import { endSitting } from './end.ts'
import { updateSitting } from './sittings.ts'
import type { SittingRow } from './tables.ts'

/** The question that the path names as `:number`, if the caller may answer it now. */
function requirePresent({ caller, params }: Call<'member'>, sitting: SittingRow): Question {
  if (sitting.ended_at !== null) throw new HttpError(409, 'The defence is over, so your answer was not saved.')
  if (sitting.session_hash !== caller.session) throw new HttpError(409, 'The defence has moved to another device.')
  if (params['number'] !== String(sitting.answered))
    throw new HttpError(409, 'You have moved on from this challenge. Answers are final.')
  return sitting.challenges![sitting.answered]!.question
}

const LOCKED = 'Your prediction is locked. Submit it, with or without a proof.'

/** [DF24] The transaction `db` has locked the sitting. A request that is repeated does no harm. */
export async function lockPrediction(call: Call<'member', { prediction: number }>, db: Db, sitting: SittingRow) {
  const [question, { prediction }] = [requirePresent(call, sitting), call.body]
  if (question.kind !== 'review' || prediction >= question.options.length)
    throw new HttpError(422, 'This challenge has no such option.')
  if ((sitting.prediction ?? prediction) !== prediction) throw new HttpError(409, LOCKED)
  await updateSitting(db, sitting).set({ prediction }).execute()
}

function refuseUnfit(question: Question, prediction: number | null, answer: Answer): void {
  if (answer.kind === 'skip' && prediction === null) return
  if ((answer.kind === 'tests') !== (question.kind === 'catch'))
    throw new HttpError(422, 'This answer is for another kind of challenge.')
  if ((answer.kind === 'bug' ? answer.prediction : null) !== prediction)
    throw new HttpError(409, prediction === null ? 'Lock your prediction before you prove it.' : LOCKED)
}

/** [DF24] Likewise. The last answer ends the sitting. */
export async function recordAnswer(call: Call<'member'>, db: Db, sitting: SittingRow, answer: Answer): Promise<void> {
  if (isDeepStrictEqual(sitting.answers[Number(call.params['number'])], answer)) return
  refuseUnfit(requirePresent(call, sitting), sitting.prediction, answer)
  const answers = [...sitting.answers, answer]
  const change = { answered: answers.length, prediction: null }
  await updateSitting(db, sitting)
    .set({ ...change, answers: JSON.stringify(answers) })
    .execute()
  if (answers.length === sitting.challenges!.length)
    await endSitting(call.school, db, { ...sitting, ...change, answers })
}
