import { FileArchive, FolderOpen } from 'lucide-react'
import { useId, useRef, useState, type ChangeEvent, type FormEvent } from 'react'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { parseGitHubAddress, type GitHubAddress } from '../../../lib/github-address.ts'
import { Button, classes } from '../../design/index.ts'
import { ImportDialog } from './ImportDialog.tsx'
import { useDroppedFiles } from './use-dropped-files.ts'
import { useImport } from './use-import.ts'
import styles from './Import.module.css'

/** Empties the input, so that the same file can be chosen again. */
function takeFiles({ target }: ChangeEvent<HTMLInputElement>): File[] {
  const files = [...(target.files ?? [])]
  target.value = ''
  return files
}

/** Starts a project from a zip, a folder or a repository on GitHub. */
export function ImportSection() {
  const importing = useImport()
  const isDragging = useDroppedFiles((items) => importing.start({ kind: 'drop', items }))
  const zip = useRef<HTMLInputElement>(null)
  const folder = useRef<HTMLInputElement>(null)
  return (
    <section aria-labelledby="import">
      <h2 id="import">Import</h2>
      <div className={classes(styles.drop, isDragging && styles.dragging)}>
        <p>{isDragging ? 'Drop to import.' : 'Drop a zip or a folder here. Nothing is uploaded.'}</p>
        <div className={styles.row}>
          <Button icon={<FileArchive />} onPress={() => zip.current?.click()}>
            Choose a zip
          </Button>
          <Button icon={<FolderOpen />} onPress={() => folder.current?.click()}>
            Choose a folder
          </Button>
        </div>
        <input
          ref={zip}
          type="file"
          accept=".zip,application/zip"
          hidden
          onChange={(event) => {
            const [file] = takeFiles(event)
            if (file) importing.start({ kind: 'zip', file })
          }}
        />
        <input
          ref={folder}
          type="file"
          hidden
          {...{ webkitdirectory: '' }}
          onChange={(event) => importing.start({ kind: 'folder', files: takeFiles(event) })}
        />
      </div>
      <GitHubForm onImport={(address) => importing.start({ kind: 'github', address })} />
      <ImportDialog importing={importing} />
    </section>
  )
}

function GitHubForm({ onImport }: { onImport(address: GitHubAddress): void }) {
  const id = useId()
  const [text, setText] = useState('')
  const [problem, setProblem] = useState('')
  const submit = (event: FormEvent) => {
    event.preventDefault()
    try {
      onImport(parseGitHubAddress(text))
    } catch (error) {
      setProblem(getErrorMessage(error))
    }
  }
  return (
    <form className={styles.form} onSubmit={submit}>
      <label htmlFor={id}>Public GitHub repository</label>
      <div className={styles.row}>
        <input
          id={id}
          value={text}
          placeholder="owner/name, or paste its address"
          inputMode="url"
          autoCapitalize="off"
          spellCheck={false}
          aria-invalid={problem !== ''}
          aria-describedby={`${id}-problem`}
          onChange={({ target }) => {
            setText(target.value)
            setProblem('')
          }}
        />
        <Button type="submit">Import</Button>
      </div>
      <p id={`${id}-problem`} role="alert" className={styles.problem}>
        {problem}
      </p>
    </form>
  )
}
