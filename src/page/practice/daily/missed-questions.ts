import { crc32 } from '../../../lib/crc32.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import type { ProgressStore } from '../../shared/stores/progress/progress.ts'
import { recordAttempt } from '../review/stores/history.ts'

const QUESTION = '.callout-question'

/** A question is known by its words, so it may move within its lesson, and a corrected one starts afresh. */
function nameOf(question: Element): string {
  const words = [...question.querySelectorAll('.callout-title, .choice > summary')].map((one) => one.textContent.trim())
  return crc32(new TextEncoder().encode(words.sort().join('\n'))).toString(36)
}

/** [RV5] Puts the question of this answer into the daily review. */
export function recordMissedQuestion(
  progress: ProgressStore,
  lessonId: string,
  answer: Element,
  at: number,
): Promise<void> {
  const name = nameOf(answer.closest(QUESTION)!)
  return recordAttempt(progress, { lessonId, kind: 'question', name }, { at, grade: 'missed' })
}

/** Returns a question as safe HTML, without the links and terms that work only in its lesson; null if it has gone. */
export function extractQuestionHtml({ prose }: Lesson, name: string): string | null {
  const text = document.createElement('template')
  text.innerHTML = prose.map(({ html }) => html).join('')
  const question = [...text.content.querySelectorAll(QUESTION)].find((one) => nameOf(one) === name)
  if (question === undefined) return null
  for (const button of question.querySelectorAll('button.copy')) button.remove()
  for (const live of question.querySelectorAll('button.term, a[href^="#"]:not([href^="#/"])'))
    live.replaceWith(...live.childNodes)
  return question.outerHTML
}
