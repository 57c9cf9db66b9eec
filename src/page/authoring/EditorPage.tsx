import { useEffect } from 'react'
import { toast } from '../design/index.ts'
import type { WorkbenchParts } from '../workbench/parts.ts'
import { useAuthoring, useDraft, useDraftState } from './context.ts'
import { DraftPane } from './DraftPane.tsx'
import { EditorHeader } from './EditorHeader.tsx'
import { FocusBar } from './FocusBar.tsx'
import { FolderNotices } from './FolderNotices.tsx'
import type { LabPage } from '../workbench/Opened.tsx'

const changeParts = (usual: WorkbenchParts): WorkbenchParts => ({
  ...usual,
  Text: DraftPane,
  Notices: () => (
    <>
      <FocusBar />
      <FolderNotices />
      <usual.Notices />
    </>
  ),
})

/** The learners' workbench, with the preview and the table of `faultline check` in place of the lesson's text. */
export function EditorPage({ Page }: { Page: LabPage }) {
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
  return <Page header={<EditorHeader />} changeParts={changeParts} />
}
