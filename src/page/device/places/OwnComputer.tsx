import { useRef } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import { Button } from '../../design/index.ts'
import { copyCode } from '../../shared/copy-code.ts'
import { buildHostCommand } from './address.ts'
import styles from './PlacesDialog.module.css'

/** Explains how to run labs on the learner's computer: with a host, or as a project without this page. */
export function OwnComputer({
  typed,
  isWrong,
  onType,
  onDownload,
}: {
  typed: string
  isWrong: boolean
  onType(text: string): void
  onDownload(): void
}) {
  const { host } = useAppStores()
  const copy = useRef<HTMLButtonElement>(null)
  if (host !== null)
    return (
      <p className={styles.own}>
        This page is connected to the program at {host}. If that program stops, its labs stop too. Your edits are kept.
      </p>
    )
  return (
    <div className={styles.own}>
      <p>1. In the Faultline folder, type:</p>
      <div className={styles.command}>
        <pre tabIndex={0}>{buildHostCommand(location)}</pre>
        <Button ref={copy} size="sm" onPress={() => void copyCode(copy.current!)}>
          Copy
        </Button>
      </div>
      <label>
        2. Paste the address that it prints “for a page”:
        <input
          type="text"
          value={typed}
          spellCheck={false}
          placeholder="http://localhost:4173/?host=ws://localhost:4180/?token=…"
          onChange={(event) => onType(event.currentTarget.value)}
        />
      </label>
      <p role="alert">
        {isWrong && 'Paste the whole address that the command prints. It must contain ws://localhost:… and a token.'}
      </p>
      <p>
        You can also take the project with you and start it with Docker: <code>docker compose up --build</code>{' '}
        <Button size="sm" onPress={onDownload}>
          Download the project
        </Button>
      </p>
    </div>
  )
}
