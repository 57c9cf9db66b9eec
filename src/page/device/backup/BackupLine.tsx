import { useState } from 'react'
import { Link } from 'wouter'
import { lastBackupText, useDownloadBackup, useReminder } from './use-backup.ts'
import styles from './Backup.module.css'

/** [K17] A quiet line on how safe the learner's projects are. */
export default function BackupLine() {
  const reminder = useReminder()
  const download = useDownloadBackup()
  const [problem, setProblem] = useState('')
  if (reminder === null) return null
  return (
    <p className={styles.quiet}>
      {reminder.storage.title} {reminder.storage.text} <span role="status">{problem || lastBackupText(reminder)}</span>{' '}
      <button type="button" className={styles.link} onClick={() => void download().then(setProblem)}>
        Download a backup
      </button>{' '}
      or{' '}
      <Link href="/progress" className={styles.link}>
        restore one
      </Link>
      .
    </p>
  )
}
