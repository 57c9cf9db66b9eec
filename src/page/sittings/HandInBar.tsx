import { useState } from 'react'
import { Link } from 'wouter'
import { useAppStores } from '../shared/hooks.tsx'
import { useLesson } from '../lab/index.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import bar from '../lesson/CheckBar.module.css'
import { warningsOf } from './hand-in-warnings.ts'
import { SaveButton } from './SaveButton.tsx'
import { useSitting } from './use-sitting.ts'
import { useSchoolSlots } from '../shared/school-slots.ts'
import styles from './scoring/sitting.module.css'

export function HandInBar() {
  const isOver = useSitting(({ result, record }) => (record.day === undefined ? record.handedIn : result) !== null)
  return (
    <div className={bar.bar}>
      {isOver ? <Afterwards /> : <HandIn />}
      <span />
    </div>
  )
}

function HandIn() {
  const isRunning = useSitting(({ phase }) => phase === 'running')
  const handIn = useSitting((state) => state.handIn)
  const warnings = useSitting(warningsOf)
  const [isAsking, setAsking] = useState(false)
  const close = () => setAsking(false)
  return (
    <>
      <Button isDisabled={!isRunning} onPress={() => setAsking(true)}>
        Hand in…
      </Button>
      <Dialog
        title="Hand in now?"
        role="alertdialog"
        isOpen={isAsking && isRunning}
        onClose={close}
        actions={
          <>
            <Button autoFocus onPress={close}>
              Not yet
            </Button>
            <Button variant="primary" onPress={handIn}>
              Hand in
            </Button>
          </>
        }
      >
        {warnings !== '' && <p className={styles.warning}>{warnings}</p>}
        <p>After you hand in, the platform runs for 90 more seconds, and you can no longer change anything.</p>
      </Dialog>
    </>
  )
}

function Afterwards() {
  const { id, sitting } = useLesson()
  const { school } = useAppStores()
  const { handInDrill } = useSchoolSlots()
  const record = useSitting((state) => state.record)
  const hasResult = useSitting(({ result }) => result !== null)
  const save = useSitting((state) => state.save)
  if (school !== null && sitting?.badge)
    return <p role="status">Sending your sitting to the school. Keep this page open.</p>
  if (record.day !== undefined) return <Link href="/">All lessons</Link>
  return (
    <>
      {hasResult && handInDrill}
      <SaveButton save={save} />
      {hasResult && <Link href={`/sitting/${id}/new`}>Sit again</Link>}
    </>
  )
}
