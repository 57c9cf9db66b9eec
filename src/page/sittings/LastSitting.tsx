import { useEffect, useState, type ReactNode } from 'react'
import { useAppStores } from '../shared/hooks.tsx'
import type { FinishedSitting } from './stores/saved-sitting.ts'
import type { LatestSitting, SittingApp } from './stores/open.ts'
import { useHasInstructor } from '../shared/use-has-instructor.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { SaveButton } from './SaveButton.tsx'
import styles from './scoring/sitting.module.css'

interface Props {
  latest: LatestSitting
  isOutdated: boolean
  finished: FinishedSitting | null
  onChange(): void
}

/** [Z12] Says what has become of the candidate's last sitting, before they begin another. */
export function LastSitting({ latest, isOutdated, finished, onChange }: Props) {
  const hasInstructor = useHasInstructor()
  if (finished) {
    return (
      <Box title={`Your last sitting is handed in${finished.isSaved ? ' and saved' : ', but not saved'}`}>
        <p>
          {isOutdated && 'The course has been updated, so its result cannot be shown here. It can still be graded. '}
          A new sitting will replace it in this browser{finished.isSaved ? '.' : ', so save it if you want to keep it.'}
          {hasInstructor && ' Submit the file to your instructor.'}
        </p>
        <SaveButton save={finished.save} onSaved={onChange} />
      </Box>
    )
  }
  if (!isOutdated) return null
  if (latest.day() !== undefined) {
    return <p>The course has been updated, so your earlier attempt cannot be opened. You can begin again.</p>
  }
  const handIn = () => {
    latest.handInAsItStands()
    onChange()
  }
  return (
    <Box title="Your unfinished sitting cannot be resumed">
      <p>
        The course has been updated since you began. You can hand the sitting in as it stands and save it, so that what
        you deployed can still be graded.{hasInstructor && ' If this is an exam, tell your instructor.'}
      </p>
      <Button onPress={handIn}>Hand in as it stands</Button>
    </Box>
  )
}

/** Offers a finished sitting whose lesson cannot be opened. */
export function StoredSitting({ id }: { id: string }) {
  const hasInstructor = useHasInstructor()
  const { finishedSitting } = useAppStores<SittingApp>()
  const [finished, setFinished] = useState<FinishedSitting | null>(null)
  useEffect(() => void finishedSitting(id).then(setFinished, () => {}), [finishedSitting, id])
  if (finished === null) return null
  return (
    <Box title="Your last sitting is still in this browser">
      <p>You have handed it in. Save it{hasInstructor ? ', and submit the file to your instructor' : ' to keep it'}.</p>
      <SaveButton save={finished.save} />
    </Box>
  )
}

const Box = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className={styles.last} aria-live="polite">
    <h2>{title}</h2>
    {children}
  </section>
)

interface Replacing {
  finished: FinishedSitting | null
  onSaved(): void
  onClose(): void
  onBegin(): void
}

/** Asks before Begin replaces a sitting of which there is no file. Saving does not start the clock. */
export function ReplaceDialog({ finished, onSaved, onClose, onBegin }: Replacing) {
  const saved = () => {
    onSaved()
    onClose()
  }
  return (
    <Dialog
      title="Discard your last sitting?"
      role="alertdialog"
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button autoFocus onPress={onClose}>
            Cancel
          </Button>
          {finished && <SaveButton save={finished.save} onSaved={saved} />}
          <Button variant="danger" onPress={onBegin}>
            Discard and begin
          </Button>
        </>
      }
    >
      <p>
        You have not {finished ? 'saved it' : 'handed it in'}. This browser keeps only one sitting of each lesson, so
        that sitting cannot be graded once you begin another.
      </p>
    </Dialog>
  )
}
