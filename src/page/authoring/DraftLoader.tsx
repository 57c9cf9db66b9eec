import { useCallback } from 'react'
import { Button, plainToast, toast } from '../design/index.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { Opened } from '../workbench/Opened.tsx'
import { openDraft } from './stores/open-draft.ts'
import { addFinding } from './stores/record.ts'
import { useAuthoring } from './context.ts'
import { downloadDraft } from './download.ts'
import { EditorPage } from './EditorPage.tsx'
import { NotOpened } from './NotOpened.tsx'

/** Opens a draft in the editor. */
export default function DraftLoader({ id }: { id: string }) {
  const authoring = useAuthoring()
  const open = useCallback(async () => {
    const draft = await openDraft(id, authoring, plainToast)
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
          title="The draft could not be opened"
          error={error}
          action={<Button onPress={again}>Try again</Button>}
        />
      )}
    >
      {(Page) => <EditorPage Page={Page} />}
    </Opened>
  )
}
