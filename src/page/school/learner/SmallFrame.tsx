import { ExternalLink, Maximize, X } from 'lucide-react'
import { useState, useSyncExternalStore } from 'react'
import { useLocation } from 'wouter'
import { useAppStores } from '../../shared/hooks.tsx'
import { getCurrentClass } from '../../shared/stores/school/client.ts'
import { useMediaQuery } from '../../shared/use-media-query.ts'
import { Button, IconButton } from '../../design/index.ts'
import { useAction } from '../use-school.ts'
import { openTab } from './new-tab.ts'
import styles from './SmallFrame.module.css'

const SMALL = '(max-width: 1100px), (max-height: 600px)'
/** Pages whose work the school stores. A sitting or a project stays in the frame's own storage. */
const CAN_MOVE = /^\/($|lesson\/|part\/|school(?!\/lti))/

function onFullScreen(changed: () => void): () => void {
  document.addEventListener('fullscreenchange', changed)
  return () => document.removeEventListener('fullscreenchange', changed)
}

const enterFullScreen = (): Promise<void> =>
  document.documentElement.requestFullscreen().catch(() => {
    throw new Error('The browser blocked full screen.')
  })

/** [SC79] Offers the ways out of a learning platform's frame, if that is small. A SCORM package cannot leave its frame. */
export default function SmallFrame() {
  const { school, schoolWork } = useAppStores()
  const [path] = useLocation()
  const isSmall = useMediaQuery(SMALL)
  const isFull = useSyncExternalStore(onFullScreen, () => Boolean(document.fullscreenElement))
  const [isDismissed, setDismissed] = useState(false)
  const { problem, run } = useAction()
  const canMove = school !== null && CAN_MOVE.test(path)
  if (!isSmall || isFull || isDismissed || !(document.fullscreenEnabled || canMove)) return null
  const handover = async () => {
    await schoolWork?.sync()
    return { session: school!.ownSession()!, classId: getCurrentClass(school!.store.getState())?.id, path }
  }
  return (
    <section className={styles.bar} aria-label="More room">
      <p role="status">{problem || 'Need more room?'}</p>
      {document.fullscreenEnabled && (
        <Button size="sm" variant="quiet" icon={<Maximize aria-hidden />} onPress={() => run(enterFullScreen)}>
          Full screen
        </Button>
      )}
      {canMove && (
        <Button
          size="sm"
          variant="quiet"
          icon={<ExternalLink aria-hidden />}
          onPress={() => run(() => openTab(handover))}
        >
          Open in a new tab
        </Button>
      )}
      <IconButton size="sm" label="Hide this bar" onPress={() => setDismissed(true)}>
        <X />
      </IconButton>
    </section>
  )
}
