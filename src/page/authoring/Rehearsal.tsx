import { useCallback } from 'react'
import { useLocation } from 'wouter'
import { draftToFolder } from '../../authoring/editing/draft.ts'
import { Button } from '../design/index.ts'
import { AsLearner } from './AsLearner.tsx'
import { useAuthoring } from './context.ts'
import { NotOpened } from './NotOpened.tsx'

/** "Try it as a learner". */
export default function Rehearsal({ id }: { id: string }) {
  const { read } = useAuthoring()
  const [, navigate] = useLocation()
  const folder = useCallback(async () => draftToFolder(await read(id)), [id, read])
  const back = (
    <Button size="sm" variant="primary" onPress={() => navigate(`/write/${id}`)}>
      Back to the editor
    </Button>
  )
  return (
    <AsLearner
      folder={folder}
      draftId={id}
      about={
        <>
          <strong>You are trying your draft as a learner.</strong> What you do here is not saved, and does not change
          the draft.
        </>
      }
      actions={back}
      failed={(error) => <NotOpened title="Fix the draft’s errors first" error={error} action={back} other={null} />}
    />
  )
}
