import { useEffect, useRef, type MouseEventHandler } from 'react'
import { findBodyStart } from '../../authoring/editing/edit-text.ts'
import { getFileText } from '../../contract/files.ts'
import { LessonText } from '../lesson/LessonText.tsx'
import { PANE_ATTRIBUTE } from '../workbench/panes.ts'
import { useDraft, useDraftState } from './context.ts'

/** The text as learners will see it. It follows the cursor in lesson.md. */
export function Preview({ onClick }: { onClick: MouseEventHandler<HTMLElement> }) {
  const { files } = useDraft()
  const lesson = useDraftState(({ reading }) => reading.loaded.lesson)
  const cursor = useDraftState((state) => state.cursor)
  const text = useRef<HTMLElement>(null)
  useEffect(() => {
    if (cursor !== undefined && text.current)
      follow(text.current, getFileText(files.getState().files, 'lesson.md') ?? '', cursor)
  }, [files, cursor, lesson])
  return <LessonText lesson={lesson} ref={text} onClick={onClick} {...{ [PANE_ATTRIBUTE]: 'prose' }} />
}

/** Scrolls to the section that has the cursor, and as far into it as the cursor is. */
function follow(text: HTMLElement, source: string, inBody: number): void {
  const [begin, panel] = [findBodyStart(source), text.closest('[role=tabpanel]')]
  const cursor = begin + inBody
  if (cursor <= begin) return panel?.scrollTo(0, 0)
  const starts = [...source.matchAll(/^## /gm)].map(({ index }) => index).filter((index) => index > begin)
  const sections = [...text.querySelectorAll(':scope > div > section')]
  const edges = [...(sections.length > starts.length ? [begin] : []), ...starts, source.length]
  const at = edges.slice(0, -1).findLastIndex((edge) => edge <= cursor)
  if (!panel || !sections[at]) return
  const [section, view] = [sections[at].getBoundingClientRect(), panel.getBoundingClientRect()]
  const y = section.top + (section.height * (cursor - edges[at]!)) / (edges[at + 1]! - edges[at]!) - view.top
  if (y < view.height * 0.15 || y > view.height * 0.85) panel.scrollBy(0, y - view.height / 2)
}
