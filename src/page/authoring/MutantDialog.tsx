import { useState } from 'react'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { TextField } from '../panels/parts/fields.tsx'
import { beginMutant } from './stores/mutants.ts'
import { useDraft } from './context.ts'
import styles from './Dialogs.module.css'

export function MutantDialog({ onClose }: { onClose(): void }) {
  const draft = useDraft()
  const [mistake, setMistake] = useState('')
  return (
    <Dialog title="New mutant" isOpen onClose={onClose}>
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault()
          onClose()
          beginMutant(draft, mistake)
        }}
      >
        <p>A mutant is a copy of the solution with one typical learner’s mistake, which a check must catch.</p>
        <TextField
          label="The mistake, in a few words"
          value={mistake}
          onChange={setMistake}
          placeholder="No timeout"
          required
          autoFocus
        />
        <div className={styles.actions}>
          <Button onPress={onClose}>Cancel</Button>
          <Button variant="primary" type="submit">
            Create
          </Button>
        </div>
      </form>
    </Dialog>
  )
}
