import { useCallback } from 'react'
import { Button, plainToast, toast } from '../design/index.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { Opened } from '../workbench/Opened.tsx'
import { openDraft } from './stores/open-draft.ts'
import { openLessonFolder } from './stores/open-lesson-folder.ts'
import { addFinding } from './stores/record.ts'
import { useAuthoring } from './context.ts'
import { downloadDraft } from './download.ts'
import { EditorPage } from './EditorPage.tsx'
import { NotOpened } from './NotOpened.tsx'

/** In an address, this stands for the lesson that `faultline author` serves. */
const SERVED = 'folder'

/** Opens a draft in the editor. */
export default function DraftLoader({ id }: { id: string }) {
  const authoring = useAuthoring()
  const open = useCallback(async () => {
    const draft = await (id === SERVED ? openLessonFolder(authoring, plainToast) : openDraft(id, authoring, plainToast))
    draft.download = () => downloadDraft(draft)
    ;(await draft.breaks!()).setState({
      toExercise: (finding) =>
        addFinding(draft, finding).catch((error: unknown) => toast(getErrorMessage(error), 'failed')),
    })
    return draft
  }, [id, authoring])
  return (
    <Opened
      title="Draft"
      open={open}
      failed={(error, again) => (
        <NotOpened
          title={`The ${id === SERVED ? 'lesson' : 'draft'} could not be opened`}
          error={error}
          action={<Button onPress={again}>Try again</Button>}
        />
      )}
    >
      {(Page) => <EditorPage Page={Page} />}
    </Opened>
  )
}
