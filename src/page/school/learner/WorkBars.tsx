import { Link, useLocation } from 'wouter'
import { useStore } from 'zustand/react'
import type { SchoolWork } from '../../shared/stores/school/work.ts'
import { Button } from '../../design/index.ts'
import { TopBar } from '../../shared/TopBar.tsx'
import { useAction, useSchool } from '../use-school.ts'

/** Says on every page what the school lacks of the learner's work, and what to do about that. Usually it is empty. */
export default function WorkBars({ work }: { work: SchoolWork }) {
  const { problem, refused, notes, guestWork } = useStore(work.store)
  const isExpired = useStore(useSchool().store, (state) => state.isExpired)
  const [location] = useLocation()
  const [note] = notes
  const [refusal] = Object.values(refused)
  return (
    <>
      {isExpired && (
        <TopBar
          label="Session"
          title="Your session has expired."
          text="Your work stays in this browser until you sign in."
        >
          {!location.startsWith('/school') && <Link href="/school">Sign in</Link>}
        </TopBar>
      )}
      {!isExpired && problem !== '' && (
        <TopBar
          label="Connection"
          title={problem}
          text="Your work is saved in this browser, and sent to the school later. Work from other devices may be missing."
        >
          <Button size="sm" onPress={() => void work.sync()}>
            Retry now
          </Button>
        </TopBar>
      )}
      {refusal !== undefined && (
        <TopBar label="Not saved at the school" title="" text={refusal}>
          <Link href="/progress">Back up</Link>
        </TopBar>
      )}
      {note !== undefined && (
        <TopBar label="Merged work" title="" text={note.replace(/`(.*?)`/g, '$1')}>
          <Button size="sm" variant="quiet" onPress={() => work.store.setState({ notes: notes.slice(1) })}>
            Dismiss
          </Button>
        </TopBar>
      )}
      {!isExpired && guestWork === 'offered' && <GuestOffer work={work} />}
    </>
  )
}

/** [SC14] It asks, because on a shared computer the work may be somebody else's. */
function GuestOffer({ work }: { work: SchoolWork }) {
  const { isBusy, problem, run } = useAction()
  return (
    <TopBar
      label="Earlier work"
      title="This browser has work from before you signed in."
      text={problem || 'If it is yours, add it to your account. Nothing is overwritten.'}
    >
      <Button size="sm" variant="primary" aria-busy={isBusy} onPress={() => !isBusy && run(work.bringGuestWork)}>
        Add it to my account
      </Button>
      <Button size="sm" variant="quiet" onPress={work.declineGuestWork}>
        Leave it
      </Button>
    </TopBar>
  )
}
