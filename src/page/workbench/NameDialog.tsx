import { useState } from 'react'
import { FieldError, Form, Input, Label, TextField } from 'react-aria-components'
import { useLessonStores } from '../lab/index.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { copyName, duplicate } from './files/duplicate.ts'
import styles from './NameDialog.module.css'

export interface Naming {
  how: 'new' | 'rename' | 'duplicate' | null
  /** The file or folder to rename or duplicate, or a path in the folder of the new file. By default, the file in front. */
  path?: string | undefined
}

const WORDS = {
  new: { title: 'New file', button: 'Add file' },
  rename: { title: 'Rename or move', button: 'Rename' },
  duplicate: { title: 'Duplicate', button: 'Duplicate' },
}

/** Names a new file, or renames or duplicates a file or a folder. */
export function NameDialog({ how, path, onClose }: Naming & { onClose(): void }) {
  return (
    <Dialog title={WORDS[how ?? 'new'].title} isOpen={how !== null} onClose={onClose}>
      {how !== null && <NameForm how={how} path={path} onClose={onClose} />}
    </Dialog>
  )
}

function NameForm({ how, path: given, onClose }: Naming & { onClose(): void }) {
  const { workspace } = useLessonStores()
  const subject = given ?? workspace.getState().active
  const folder = subject.slice(0, subject.lastIndexOf('/') + 1)
  const [path, setPath] = useState(
    how === 'new' ? folder : how === 'rename' ? subject : copyName(subject, workspace.getState().files),
  )
  const [problem, setProblem] = useState('')
  const submit = () => {
    const { add, rename } = workspace.getState()
    const to = path.trim()
    const found = how === 'new' ? add(to) : how === 'rename' ? rename(subject, to) : duplicate(workspace, subject, to)
    setProblem(found)
    if (found === '') onClose()
  }
  return (
    <Form
      onSubmit={(event) => {
        event.preventDefault()
        submit()
      }}
      className={styles.form!}
    >
      <TextField
        value={path}
        onChange={(text) => {
          setPath(text)
          setProblem('')
        }}
        isInvalid={problem !== ''}
        validationBehavior="aria"
        autoFocus
        className={styles.field!}
      >
        <Label className={styles.label!}>Path in the project</Label>
        <Input className={styles.input!} spellCheck="false" autoCapitalize="off" autoComplete="off" />
        <FieldError className={styles.problem!}>{problem}</FieldError>
      </TextField>
      <div className={styles.actions}>
        <Button onPress={onClose}>Cancel</Button>
        <Button variant="primary" type="submit">
          {WORDS[how ?? 'new'].button}
        </Button>
      </div>
    </Form>
  )
}
