import { useId, useMemo, useState, type FormEvent } from 'react'
import type { AddKind, AddPlan, AddRefusal, Scaffold } from '../../../contract/scaffold.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { canEdit, useLessonStores, useWorkspace } from '../../lab/index.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button, InlineCode } from '../../design/index.ts'
import { Changes } from './Changes.tsx'
import { KINDS } from './kinds.ts'
import { Notes } from './Notes.tsx'
import { Questions } from './Questions.tsx'
import styles from './Add.module.css'

interface AddDialogProps {
  scaffold: Scaffold
  kind: AddKind
  onAdd(plan: AddPlan): void
  onClose(): void
}

const READ_ONLY: AddRefusal = { problem: 'Another tab is editing these files. Choose “Edit here” first.' }

/** Files can hold anything. A layout that no recipe foresaw gets a message, and must not take the page down. */
function attempt<T>(work: () => T): T | AddRefusal {
  try {
    return work()
  } catch (error) {
    return { problem: `This project's files could not be updated, so nothing was changed: ${getErrorMessage(error)}` }
  }
}

/** Asks the few questions of an addition, and shows its effect on the files before anything changes. */
export function AddDialog({ scaffold, kind, onAdd, onClose }: AddDialogProps) {
  const id = useId()
  const { workspace, ui } = useLessonStores()
  const files = useWorkspace((state) => state.files)
  const isEditable = useWorkspace((state) => canEdit(state.hold))
  const [offer] = useState(() => attempt(() => scaffold.offer(files, kind)))
  const [choice, setChoice] = useState('problem' in offer ? null : offer.defaults)
  const outcome = useMemo(() => {
    if (!isEditable) return READ_ONLY
    return choice === null ? (offer as AddRefusal) : attempt(() => scaffold.plan(files, choice))
  }, [scaffold, files, choice, offer, isEditable])
  const [plan, refusal] = 'problem' in outcome ? [null, outcome] : [outcome, null]

  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (plan !== null) onAdd(plan)
  }
  const goTo = ({ file, line }: NonNullable<AddRefusal['place']>) => {
    onClose()
    workspace.getState().show(file)
    ui.getState().revealCode(file, line)
  }
  const place = choice === null ? refusal?.place : undefined
  return (
    <Dialog
      title={`Add ${KINDS[kind].object}`}
      isOpen
      onClose={onClose}
      size="md"
      actions={
        <>
          <Button onPress={onClose}>Cancel</Button>
          {place !== undefined && Object.hasOwn(files, place.file) ? (
            <Button variant="primary" onPress={() => goTo(place)}>
              Go to line {place.line}
            </Button>
          ) : (
            <Button variant="primary" type="submit" form={id} isDisabled={plan === null}>
              Add
            </Button>
          )}
        </>
      }
    >
      <form id={id} className={styles.form} onSubmit={submit}>
        <p>{KINDS[kind].about}</p>
        {choice !== null && 'services' in offer && (
          <Questions
            offer={offer}
            choice={choice}
            onChange={setChoice}
            wrong={refusal?.field}
            problemId={`${id}-problem`}
          />
        )}
        {refusal !== null && (
          <p id={`${id}-problem`} role="alert" className={styles.problem}>
            <InlineCode text={refusal.problem} />
          </p>
        )}
        {plan !== null && <Notes notes={plan.notes} />}
        {plan !== null && <Changes files={files} edits={plan.edits} />}
      </form>
    </Dialog>
  )
}
