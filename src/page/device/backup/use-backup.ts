import { useEffect, useState } from 'react'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { plural } from '../../../lib/plural.ts'
import type { ReminderState, BackupApp } from './stores/reminder.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { saveAs } from '../../design/save-as.ts'
import { MAX_BACKUP_MB } from './backup-text.ts'

/** Returns the state of the browser's storage and of the backups; null until it is known. */
export function useReminder(): ReminderState | null {
  const { reminder } = useAppStores<BackupApp>()
  const [state, setState] = useState<ReminderState | null>(null)
  useEffect(() => {
    const following = reminder().then(
      (store) => {
        if (store === null) return null
        // Another tab may have made a backup.
        const refresh = () => void store.getState().refresh()
        const unsubscribe = store.subscribe(setState)
        refresh()
        addEventListener('focus', refresh)
        return () => {
          unsubscribe()
          removeEventListener('focus', refresh)
        }
      },
      () => null,
    )
    return () => void following.then((stop) => stop?.())
  }, [reminder])
  return state
}

/** Returns a function that downloads a backup. It resolves to what went wrong, or to '' if the backup is complete. */
export function useDownloadBackup(): () => Promise<string> {
  const { saveProgress, reminder } = useAppStores<BackupApp>()
  return async () => {
    try {
      let problem = ''
      const text = await saveProgress((reason) => (problem = `Some of your work is missing from the backup. ${reason}`))
      const file = new Blob([text])
      const now = new Date()
      // Swedish dates are written as in ISO 8601, and unlike toISOString use the learner's time zone.
      saveAs(`faultline-backup-${now.toLocaleDateString('sv')}.json`, file, 'application/json')
      if (file.size > MAX_BACKUP_MB * 1e6)
        return (
          `The backup is over ${MAX_BACKUP_MB} MB, too large to restore. ` +
          'Download your largest projects and delete them, then back up again.'
        )
      if (problem === '') (await reminder())?.getState().noteBackup(now.getTime())
      return problem
    } catch (error) {
      return `The backup could not be made: ${getErrorMessage(error)}`
    }
  }
}

/** Says when the last backup was made, and whether it is up to date. */
export function lastBackupText({ backedUp, minutes }: ReminderState): string {
  if (backedUp === 0) return 'No backup has been made in this browser.'
  const when = new Date(backedUp).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
  return `Last backup: ${when}.${minutes === 0 ? '' : ` You have worked for about ${plural(minutes, 'minute')} since then.`}`
}
