import { useState } from 'react'
import { FieldError, Form, Input, Label, TextField } from 'react-aria-components'
import { useLessonStores } from '../../stores/index.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import styles from './NameDialog.module.css'

export interface Naming {
  how: 'new' | 'rename' | null
  /** The file or folder to rename, or a path in the folder of the new file. By default, the file in front. */
  path?: string | undefined
}

/** Names a new file, or renames a file or a folder. */
export function NameDialog({ how, path, onClose }: Naming & { onClose(): void }) {
  return (
    <Dialog title={how === 'rename' ? 'Rename or move' : 'New file'} isOpen={how !== null} onClose={onClose}>
      {how !== null && <NameForm how={how} path={path} onClose={onClose} />}
    </Dialog>
  )
}

function NameForm({ how, path: given, onClose }: Naming & { onClose(): void }) {
  const { workspace } = useLessonStores()
  const subject = given ?? workspace.getState().active
  const folder = subject.slice(0, subject.lastIndexOf('/') + 1)
  const [path, setPath] = useState(how === 'rename' ? subject : folder)
  const [problem, setProblem] = useState('')
  const submit = () => {
    const { add, rename } = workspace.getState()
    const found = how === 'rename' ? rename(subject, path.trim()) : add(path.trim())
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
          {how === 'rename' ? 'Rename' : 'Add file'}
        </Button>
      </div>
    </Form>
  )
}
