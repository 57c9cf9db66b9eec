import type { ReactNode } from 'react'
import type { LeftOut } from '../../../contract/folder.ts'
import { formatThousands } from '../../../contract/limits.ts'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { gitHubPath } from '../../../lib/github-address.ts'
import { plural } from '../../../lib/plural.ts'
import type { ImportedProject } from './stores/import.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button, InlineCode } from '../../design/index.ts'
import { Findings } from './Findings.tsx'
import type { Importing, ImportStep } from './use-import.ts'
import styles from './Import.module.css'

const TITLES: Record<ImportStep['kind'], string> = {
  listing: 'Importing',
  reading: 'Importing',
  saving: 'Importing',
  choosing: 'Which folder do you want to import?',
  review: 'Before you open the project',
  failed: 'The project could not be imported',
}
const MAX_LISTED_PATHS = 500

const focus = (element: HTMLElement | null): void => element?.focus({ preventScroll: true })

/** Follows an import: its progress, its questions, and what it left out or why it failed. */
export function ImportDialog({ importing: { current, start, cancel } }: { importing: Importing }) {
  if (current === null) return null
  const { source, step } = current
  const title = TITLES[step.kind]
  const dialog = (body: ReactNode, action?: ReactNode) => (
    <Dialog
      title={title}
      role="alertdialog"
      size="md"
      isOpen
      scrolls={step.kind === 'review'}
      onClose={cancel}
      actions={
        <>
          <Button onPress={cancel}>{step.kind === 'failed' ? 'Close' : 'Cancel'}</Button>
          {action}
        </>
      }
    >
      {/* Each step takes the focus, so that screen readers announce its title. */}
      <div key={title} ref={focus} role="group" aria-label={title} tabIndex={-1} className={styles.body}>
        {body}
      </div>
    </Dialog>
  )
  switch (step.kind) {
    case 'choosing':
      return dialog(
        <Folders folders={step.folders} onChoose={step.answer} />,
        <Button onPress={() => step.answer(null)}>Import everything</Button>,
      )
    case 'review':
      return dialog(
        <Review imported={step.imported} />,
        <Button variant="primary" onPress={step.open}>
          Open the project
        </Button>,
      )
    case 'failed':
      return dialog(
        <>
          <p role="alert">{escapeBidi(step.message)}</p>
          {source.kind === 'github' && (
            <a
              href={`https://github.com/${gitHubPath({ ...source.address, refAndPath: [] })}`}
              target="_blank"
              rel="noreferrer"
            >
              Open the repository on GitHub
            </a>
          )}
        </>,
        source.kind === 'github' && <Button onPress={() => start(source)}>Try again</Button>,
      )
    case 'reading':
      return dialog(
        <>
          <progress aria-label="Files read" value={step.done} max={step.total} />
          <p>
            {formatThousands(step.done)} of {formatThousands(step.total)} files
          </p>
        </>,
      )
    default:
      return dialog(
        <>
          <progress aria-label="Importing" />
          <p>{step.kind === 'saving' ? 'Saving the project…' : 'Listing the files…'}</p>
        </>,
      )
  }
}

function Folders({ folders, onChoose }: { folders: readonly string[]; onChoose(folder: string): void }) {
  return (
    <>
      <p>The top folder has no Compose file. Each folder below can become a separate project.</p>
      <ul className={styles.folders}>
        {folders.map((folder) => (
          <li key={folder}>
            <button type="button" onClick={() => onChoose(folder)}>
              {escapeBidi(folder)}
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}

function Review({
  imported: { files, origin, notes, findings, platform, left, skipped },
}: {
  imported: ImportedProject
}) {
  return (
    <>
      <p>
        Read {plural(Object.keys(files).length, 'file')} from {escapeBidi(origin)}.
      </p>
      {notes.map((note) => (
        <p key={note} className={styles.note}>
          <InlineCode text={note} />
        </p>
      ))}
      <Findings findings={findings} platform={platform} />
      {left.length > 0 && <Paths title="Left out" paths={left} isOpen />}
      {skipped.length > 0 && <Paths title="Not needed here" paths={skipped} isOpen={false} />}
    </>
  )
}

function Paths({ title, paths, isOpen }: { title: string; paths: readonly LeftOut[]; isOpen: boolean }) {
  return (
    <details open={isOpen} className={styles.paths}>
      <summary>
        {title} ({formatThousands(paths.length)})
      </summary>
      <ul>
        {paths.slice(0, MAX_LISTED_PATHS).map(({ path, why }, i) => (
          <li key={i}>
            <code>{escapeBidi(path)}</code>: {escapeBidi(why)}
          </li>
        ))}
        {paths.length > MAX_LISTED_PATHS && <li>and {formatThousands(paths.length - MAX_LISTED_PATHS)} more</li>}
      </ul>
    </details>
  )
}
