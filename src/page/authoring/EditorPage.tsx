import { useEffect } from 'react'
import { toast } from '../design/index.ts'
import { Notices } from '../shell/lab-page/notices/Notices.tsx'
import { PARTS } from '../shell/lab-page/parts.ts'
import LessonPage from '../shell/lab-page/LessonPage.tsx'
import type { WorkbenchParts } from '../workbench/parts.ts'
import { useAuthoring, useDraft, useDraftState } from './context.ts'
import { DraftPane } from './DraftPane.tsx'
import { EditorHeader } from './EditorHeader.tsx'
import { FocusBar } from './FocusBar.tsx'

const parts: WorkbenchParts = {
  ...PARTS,
  Text: DraftPane,
  Notices: () => (
    <>
      <FocusBar />
      <Notices />
    </>
  ),
}

/** The learners' workbench, with the preview and the table of `faultline check` in place of the lesson's text. */
export function EditorPage() {
  const draft = useDraft()
  const { cards } = useAuthoring().app
  // The panels offer the saved requests and faults, so they are drawn again when the frontmatter changes.
  useDraftState(({ reading }) => JSON.stringify(reading.settled))
  useEffect(() => {
    const helping = import('./editor-help.ts').then(
      ({ attachEditorHelp }) => attachEditorHelp(draft, cards, toast),
      // The editor itself says that it did not load.
      () => () => {},
    )
    return () => void helping.then((stop) => stop())
  }, [draft, cards])
  return <LessonPage header={<EditorHeader />} parts={parts} />
}
