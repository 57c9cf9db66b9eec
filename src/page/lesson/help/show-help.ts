import type { HelpStep } from '../../../contract/help.ts'
import { giveHelp } from './stores/give-help.ts'
import { findStepOfCheck } from './stores/help-steps.ts'
import type { LessonStores } from '../../lab/index.ts'
import type { Learner } from '../stores/solution-question.ts'
import { showDirections } from '../show-exercise.ts'

/** [U80] Gives a step of help with a check. Directions appear in the text, where their links work. */
export function showHelp(learner: Learner, stores: LessonStores, check: string, step: HelpStep): void {
  giveHelp(learner, stores, check, step)
  if (step === 'directions') showDirections(stores, findStepOfCheck(stores.lesson, check)!.id)
}
