import { Circle, CircleCheck, TableOfContents } from 'lucide-react'
import { useState } from 'react'
import { useLesson, useLessonStores } from '../lab/index.ts'
import { listSectionSteps } from '../course/stores/passed-steps.ts'
import { goToHeading, sectionInView } from '../course/headings.ts'
import { useLessonPosition } from '../course/use-lesson-position.ts'
import { Button, Menu } from '../design/index.ts'
import { useDoneSteps } from './use-done-steps.ts'

/** Lists the headings of the text, and shows the reader's position and the completed exercises. */
export function Outline({ isTight }: { isTight: boolean }) {
  const { id: lessonId, prose } = useLesson()
  const { ui } = useLessonStores()
  const done = useDoneSteps()
  const [here, setHere] = useState('')
  if (useLessonPosition(lessonId) === null) return null
  const show = (id: string) => () => {
    ui.getState().showSheet('prose')
    // Wait until the menu has returned the focus to its button.
    requestAnimationFrame(() => goToHeading(id))
  }
  const entries = prose.map(({ id, title, html, language }) => ({
    id,
    title,
    language,
    icon: stateOf(listSectionSteps(html), done),
    current: id === here,
    onSelect: show(id),
  }))
  return (
    <Menu label="In this lesson" entries={entries} onOpen={() => setHere(sectionInView(prose, 1 / 3))}>
      <Button variant="quiet" icon={<TableOfContents aria-hidden />}>
        <span className={isTight ? 'visually-hidden' : undefined}>Contents</span>
      </Button>
    </Menu>
  )
}

/**
 * Shows the same ring as in the text, which is ticked once all exercises of the section are done. Sections without
 * exercises have an empty space.
 */
function stateOf(steps: readonly string[], done: readonly string[]) {
  if (steps.length === 0) return <svg aria-hidden="true" />
  return steps.every((step) => done.includes(step)) ? (
    <CircleCheck role="img" aria-label="Done:" />
  ) : (
    <Circle aria-hidden="true" />
  )
}
