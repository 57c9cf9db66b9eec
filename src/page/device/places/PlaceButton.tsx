import { Server } from 'lucide-react'
import { useLessonStores, useRun } from '../../lab/index.ts'
import { useCommand } from '../../workbench/commands/use-command.ts'
import { Button, Tooltip } from '../../design/index.ts'
import { placeText, usePlace } from './use-place.ts'
import styles from './PlaceButton.module.css'

/** Shows where labs run if the learner has chosen another place than this page, and opens the choice. */
export function PlaceButton() {
  const command = useCommand()
  const { shared } = useLessonStores()
  const place = usePlace()
  const isAvailable = useRun((run) => run.fallback === null)
  // Shared runs are always replayed in the page.
  if (shared !== null || place === 'local') return null
  return (
    <Tooltip text="Where labs run" keys="Alt+Shift+W">
      <Button size="sm" variant="quiet" icon={<Server />} className={styles.place!} onPress={() => command('places')}>
        <span>
          <span className="visually-hidden">Labs run </span>
          {placeText(isAvailable ? place : 'local')}
        </span>
      </Button>
    </Tooltip>
  )
}
