import { canEdit, useChecks, useLessonStores, useWorkspace } from '../../lab/index.ts'
import { isComplete } from '../../shared/stores/progress/progress.ts'
import { hasPassed } from '../../lab/stores/checks.ts'
import { passedEarlier } from '../../lab/stores/passed-earlier.ts'
import { useProgress } from '../../shared/hooks.tsx'
import { Button } from '../../design/index.ts'
import { useCommand } from '../commands/use-command.ts'
import type { VersionedStores } from './stores/versions.ts'
import styles from './VersionButtons.module.css'

/** [U59] Leads to the versions that Check has kept, once there can be any. */
export function VersionButtons() {
  const { lesson, versions } = useLessonStores<VersionedStores>()
  const command = useCommand()
  const progress = useProgress(({ byLesson }) => byLesson[lesson.id])
  const isPassing = useChecks(hasPassed)
  const mayGoBack = useWorkspace((workspace) => canEdit(workspace.hold) && !passedEarlier(progress, workspace))
  if (versions === undefined || !progress?.total) return null
  return (
    <span className={styles.buttons}>
      {isComplete(progress) && mayGoBack && !isPassing && (
        <Button size="sm" onPress={() => command('last-passing')}>
          Back to my last passing version
        </Button>
      )}
      <Button size="sm" variant="quiet" onPress={() => command('versions')}>
        Your versions…
      </Button>
    </span>
  )
}
