import { useEffect, useState } from 'react'
import { isReminderDue } from './stores/reminder.ts'
import { useAppStores, useProgress } from '../../shared/hooks.tsx'
import { Button } from '../../design/Button.tsx'
import { TopBar } from '../../shared/TopBar.tsx'
import { useDownloadBackup, useReminder } from './use-backup.ts'

/** [K17] Offers a backup where the browser is likely to delete the learner's work. */
export default function BackupReminder() {
  const { platform, schoolWork } = useAppStores()
  const keeper = schoolWork ? 'The school' : platform && 'Your learning platform'
  const reminder = useReminder()
  const download = useDownloadBackup()
  const [problem, setProblem] = useState('')
  // Results from before the page tracked backups, or from a restored one, are work to lose as well.
  const hasResults = useProgress(({ byLesson }) => Object.keys(byLesson).length > 0)
  useEffect(() => {
    if (hasResults && keeper === null && reminder?.worked === 0 && reminder.backedUp === 0) void reminder.noteWork()
  }, [hasResults, keeper, reminder])
  if (reminder === null || !isReminderDue(reminder)) return null
  const atRisk =
    keeper === null ? '' : `${keeper} does not store your projects and ${schoolWork ? 'drills' : 'sittings'}.`
  return (
    <TopBar label="Backup" title={reminder.storage.title} text={problem || atRisk || reminder.storage.text}>
      <Button size="sm" onPress={() => void download().then(setProblem)}>
        Download a backup
      </Button>
      <Button size="sm" variant="quiet" onPress={reminder.dismiss}>
        Not now
      </Button>
    </TopBar>
  )
}
