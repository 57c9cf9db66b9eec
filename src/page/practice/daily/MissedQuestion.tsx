import { useCallback, useState, type MouseEvent, type ReactNode } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import type { Grade, Item } from '../review/stores/history.ts'
import { Sections } from '../../lesson/LessonText.tsx'
import prose from '../../design/Prose.module.css'
import { extractQuestionHtml } from './missed-questions.ts'
import { Loaded } from '../review/Loaded.tsx'
import styles from '../review/Review.module.css'

/** A question from a lesson's text. The first answer counts. */
export function MissedQuestion({
  item,
  lesson,
  onGrade,
}: {
  item: Item
  lesson: ReactNode
  onGrade(grade: Grade): void
}) {
  const { loadLesson } = useAppStores()
  const [isRight, setRight] = useState<boolean | null>(null)
  // The same element on every render, so that opened answers stay open.
  const load = useCallback(async () => {
    const asking = await loadLesson(item.lessonId)
    const html = extractQuestionHtml(asking, item.name) ?? ''
    return <Sections sections={[{ id: 'question', title: '', html, language: asking.language }]} untitled="" />
  }, [item, loadLesson])
  const onClick = ({ target }: MouseEvent) => {
    const answer = (target as Element).closest('.choice > summary')?.parentElement
    if (!answer || isRight !== null) return
    setRight(answer.hasAttribute('data-right'))
    onGrade(answer.hasAttribute('data-right') ? 'good' : 'again')
  }
  return (
    <section aria-labelledby="item" onClick={onClick}>
      <h2 id="item">A question that you missed</h2>
      <Loaded load={load}>{(question) => <div className={`${prose.prose} ${styles.question}`}>{question}</div>}</Loaded>
      <p role="status">
        {isRight !== null && (
          <>
            {isRight ? 'Correct. You will be asked again later.' : 'Incorrect. You will be asked again soon.'} This
            question is from the lesson {lesson}.
          </>
        )}
      </p>
    </section>
  )
}
