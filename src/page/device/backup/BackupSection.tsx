import { useRef, useState } from 'react'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { Button } from '../../design/Button.tsx'
import { backupText } from './backup-text.ts'
import { restoredText } from './restored-text.ts'
import { lastBackupText, useDownloadBackup, useReminder } from './use-backup.ts'
import type { BackupApp } from './stores/reminder.ts'
import styles from './Backup.module.css'

const REFUSED =
  'The browser denied persistent storage. Chrome and Edge allow it once you have installed the site or use it often; Firefox asks you.'

/** [K17] Says how safe the learner's work is, and downloads or restores a backup. */
export function BackupSection() {
  const { cards, platform, schoolWork, loadProgress } = useAppStores<BackupApp>()
  const reminder = useReminder()
  const download = useDownloadBackup()
  const input = useRef<HTMLInputElement>(null)
  const [said, say] = useState<string[]>([])
  const restore = async (file: File | undefined) => {
    if (file === undefined) return
    say(['Restoring…'])
    try {
      say(restoredText(await loadProgress(await backupText(file)), cards))
    } catch (error) {
      say([`${file.name}: ${getErrorMessage(error)}`])
    }
    if (input.current !== null) input.current.value = ''
  }
  const ask = async () => say([(await reminder?.askToKeep()) ? 'The browser will keep your work.' : REFUSED])
  return (
    <section aria-labelledby="backup">
      <h2 id="backup">Back up your work</h2>
      <p>
        {schoolWork
          ? 'The school stores your lessons’ files and results. Projects, answers and unfinished drills are stored only in this browser. '
          : platform === null
            ? 'Your work is stored only in this browser. '
            : 'Your learning platform stores your results, and as many of your files as will fit. ' +
              'Projects and sittings are stored only in this browser. '}
        A backup has all your work, and can move it to another browser. Restoring one never overwrites your work.
      </p>
      <p className={styles.actions}>
        <Button onPress={() => void download().then((problem) => say([problem || 'Your backup is downloading.']))}>
          Download a backup
        </Button>
        <Button variant="quiet" onPress={() => input.current?.click()}>
          Restore a backup…
        </Button>
        <input
          ref={input}
          type="file"
          accept=".json,application/json"
          hidden
          aria-label="Progress file"
          onChange={(event) => void restore(event.target.files?.[0])}
        />
      </p>
      <div role="status" className={styles.report}>
        {said.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </div>
      {reminder !== null && (
        <p className={styles.quiet}>
          {lastBackupText(reminder)} {reminder.storage.title} {reminder.storage.text}{' '}
          {reminder.storage.risk === 'best-effort' && isSecureContext && (
            <button type="button" className={styles.link} onClick={() => void ask()}>
              Ask the browser to keep your work
            </button>
          )}
        </p>
      )}
    </section>
  )
}
