import { useState } from 'react'
import { FieldError, Form, Input, Label, TextField } from 'react-aria-components'
import { MAX_PROJECT_NAME_LENGTH } from '../../contract/link.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { OpenProject } from './stores/types.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import styles from '../workbench/NameDialog.module.css'

export default function RenameDialog({ project, onClose }: { project: OpenProject; onClose(): void }) {
  const [name, setName] = useState(project.card.getState().name)
  const [problem, setProblem] = useState('')
  return (
    <Dialog title="Rename the project" isOpen onClose={onClose}>
      <Form
        className={styles.form!}
        onSubmit={(event) => {
          event.preventDefault()
          project.rename(name).then(onClose, (error: unknown) => setProblem(getErrorMessage(error)))
        }}
      >
        <TextField
          value={name}
          onChange={setName}
          maxLength={MAX_PROJECT_NAME_LENGTH}
          isInvalid={problem !== ''}
          validationBehavior="aria"
          autoFocus
          className={styles.field!}
        >
          <Label className={styles.label!}>Name</Label>
          <Input className={styles.input!} autoComplete="off" onFocus={(event) => event.currentTarget.select()} />
          <FieldError className={styles.problem!}>{problem}</FieldError>
        </TextField>
        <div className={styles.actions}>
          <Button onPress={onClose}>Cancel</Button>
          <Button variant="primary" type="submit">
            Rename
          </Button>
        </div>
      </Form>
    </Dialog>
  )
}
