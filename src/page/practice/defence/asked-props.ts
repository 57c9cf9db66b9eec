import type { Answer, Question } from '../../../contract/defence.ts'
import type { DefenceLab } from './stores/lab.ts'
import type { Sending } from './use-sending.ts'

export interface AskedProps {
  /** From `useAppStores<DefenceApp>().defences()`. */
  lab: DefenceLab
  question: Question
  /** The prediction that is locked, as an index into the question's options. Only then can the change be run. */
  prediction?: number | undefined
  /** Locks a prediction. If either of these two rejects, its message is shown, and the candidate can try again. */
  onPredict(prediction: number): Promise<void> | void
  onAnswer(answer: Answer): Promise<void> | void
  /** The proof or the tests to go on with, as `onDraft` last reported them. */
  draft?: Answer | undefined
  onDraft?(draft: Answer): void
}

/** The props of a view of one kind of question. */
export type AskedAs<Kind extends Question> = AskedProps & { question: Kind; sending: Sending }
