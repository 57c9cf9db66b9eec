import {
  DEFENCE_LIMITS,
  type Answer,
  type Bug,
  type Challenge,
  type Change,
  type Mark,
} from '../../contract/defence.ts'
import { isMachineFailure } from '../../contract/machine-failure.ts'
import type { Action } from '../../contract/review.ts'
import { compareOutcomes } from '../../course/review/compare.ts'
import { listSymptoms } from '../../course/review/symptoms.ts'
import { runTrials, type Outcome } from '../../course/review/trial.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { TestsAnswer } from '../grade/learner-tests.ts'
import { runOwnTests } from './own-tests.ts'
import { runWith, type Subject } from './subject.ts'

const missed = (reason: string): Mark => ({ points: 0, reason })

/** [DF5] Marks an answer by running it. The same answer always gets the same mark. */
export async function markAnswer(subject: Subject, { question, bug }: Challenge, answer: Answer): Promise<Mark> {
  if (question.kind === 'catch' && answer.kind === 'tests') return markTests(subject, bug!, answer.source)
  if (question.kind === 'review' && answer.kind === 'approve')
    return bug
      ? { points: -1, reason: `You approved a bug: ${lowerFirst(bug.symptom)}.` }
      : { points: 1, reason: 'Right: the change is harmless.' }
  if (question.kind === 'review' && answer.kind === 'bug')
    return bug
      ? markProof(subject, bug, question.options[answer.prediction] ?? '', answer.proof)
      : { points: -1, reason: 'You blocked a harmless change: it only rearranges the code.' }
  return missed(
    bug ? `Not answered. With the bug, ${lowerFirst(bug.symptom)}.` : 'Not answered. The change is harmless.',
  )
}

const lowerFirst = (text: string): string => text.replace(/^There/, 'there')

async function markProof(subject: Subject, bug: Bug, prediction: string, proof: readonly Action[]): Promise<Mark> {
  const isExpected = prediction === bug.symptom
  const wrong = missed(`There is a bug, but not the one that you predicted. In fact, ${lowerFirst(bug.symptom)}.`)
  const unproved = (why: string): Mark => (isExpected ? missed(`Your prediction is right, but ${why}.`) : wrong)
  if (proof.length === 0) return unproved('you gave no proof')
  if (proof.length > DEFENCE_LIMITS.moves || proof.some((action) => action.do === 'kubectl'))
    return unproved(`a proof can have at most ${DEFENCE_LIMITS.moves} moves, and no kubectl command`)
  const run = async (change?: Change): Promise<Outcome> =>
    (await runTrials(subject.runtime, runWith(subject, change), [proof], { world: subject.world }))[0]!
  try {
    const [main, branch, twin] = [await run(), await run(bug.change), await run(bug.twin)]
    const onTwin = compareOutcomes(main, twin)
    const differs = compareOutcomes(main, branch).some((rows, i) =>
      rows.some((row) => row.differs && !onTwin[i]!.some(({ what, differs: too }) => too && what === row.what)),
    )
    if (!differs) return unproved('your proof does not show any effect of the bug')
    // A bug can have symptoms that the lab has not come across.
    const isShown =
      listSymptoms(proof, main, branch).includes(prediction) && !listSymptoms(proof, main, twin).includes(prediction)
    if (isShown) return { points: 1, reason: `You found the bug, and proved it: ${lowerFirst(prediction)}.` }
    return isExpected
      ? { points: 1, reason: `You found the bug: ${lowerFirst(prediction)}. Your proof shows another of its symptoms.` }
      : wrong
  } catch (error) {
    subject.signal?.throwIfAborted()
    if (isMachineFailure(getErrorMessage(error))) throw error
    return unproved(`your proof could not run: ${getErrorMessage(error)}`)
  }
}

async function markTests(subject: Subject, bug: Bug, source: string): Promise<Mark> {
  const failureOf = async (change?: Change): Promise<string> => {
    const { problem, failed }: TestsAnswer = await runOwnTests(subject, source, change)
    if (isMachineFailure(problem)) throw new Error(problem)
    return problem || (failed[0] ? `\`${failed[0][0]}\` fails with: ${failed[0][1]}` : '')
  }
  const onOwn = await failureOf()
  if (onOwn) return missed(`Your tests must pass on your own code, but ${onOwn}`)
  const onTwin = await failureOf(bug.twin)
  if (onTwin) return missed(`Your tests must pass after a harmless change too, but ${onTwin}`)
  const onBug = await failureOf(bug.change)
  return onBug
    ? { points: 1, reason: `You caught the bug: ${onBug}` }
    : missed(`Your tests pass with the bug too, although ${lowerFirst(bug.symptom)}.`)
}
