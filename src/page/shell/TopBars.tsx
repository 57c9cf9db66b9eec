import { Suspense, useEffect, useSyncExternalStore } from 'react'
import { useRoute } from 'wouter'
import { reportUpdate, siteUpdate, UPDATED } from '../../lib/site-update.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { computerBusy } from '../lab/memory/stores/computer-busy.ts'
import { isInForeignFrame, isWebKit } from '../shared/stores/storage/environment.ts'
import { memoryShortage } from '../lab/memory/stores/out-of-memory.ts'
import { NotStoredBar } from '../device/backup/NotStoredBar.tsx'
import { Button } from '../design/Button.tsx'
import { isPageOutdated } from '../shared/page-version.ts'
import { TopBar } from '../shared/TopBar.tsx'
import { lazyOptional, lazyPart } from '../design/lazy.tsx'

const PlatformBar = lazyPart(async () => ({
  default: (await import('../school/platform/PlatformBar.tsx')).PlatformBar,
}))
const WorkBars = lazyPart(() => import('../school/learner/WorkBars.tsx'))
const LeftOutBar = lazyPart(() => import('../school/learner/LeftOutBar.tsx'))
const SmallFrame = lazyPart(() => import('../school/learner/SmallFrame.tsx'))
const MemoryBar = lazyOptional(() => import('../lab/memory/MemoryBar.tsx'))
const BackupReminder = lazyOptional(() => import('../device/backup/BackupReminder.tsx'))

/** Messages above every page. Usually there are none. */
export function TopBars() {
  const { platform, school, schoolWork } = useAppStores()
  const [isEmbedded] = useRoute('/embed/*')
  const loss = useSyncExternalStore(memoryShortage.subscribe, memoryShortage.getState)
  const isBusy = useSyncExternalStore(computerBusy.subscribe, computerBusy.getState)
  return (
    <div ref={reserveHeight}>
      <Updated />
      {!isEmbedded && <NotStoredBar />}
      {isBusy && (
        <TopBar
          label="Busy"
          title="This computer is busy."
          text="The lab will continue when it can. Closing other programs helps."
        />
      )}
      {loss !== null && loss !== 'told' && !isEmbedded && (
        <Suspense>
          <MemoryBar loss={loss} />
        </Suspense>
      )}
      {platform !== null && (
        <Suspense>
          <PlatformBar />
        </Suspense>
      )}
      {(platform ?? schoolWork) && !isEmbedded && top !== window && (
        <Suspense>
          <SmallFrame />
        </Suspense>
      )}
      {schoolWork && !isEmbedded && (
        <Suspense>
          <WorkBars work={schoolWork} />
        </Suspense>
      )}
      {school?.isLeftOut && !isEmbedded && (
        <Suspense>
          <LeftOutBar />
        </Suspense>
      )}
      {!isEmbedded && (isWebKit() || isInForeignFrame()) && (
        <Suspense>
          <BackupReminder />
        </Suspense>
      )}
    </div>
  )
}

/** [K20] This is not loaded lazily, because the site may no longer have this version's scripts. */
function Updated() {
  useEffect(() => {
    const explain = () => void isPageOutdated().then((isOutdated) => isOutdated && reportUpdate())
    addEventListener('vite:preloadError', explain)
    return () => removeEventListener('vite:preloadError', explain)
  }, [])
  if (!useSyncExternalStore(siteUpdate.subscribe, siteUpdate.isKnown)) return null
  return (
    <TopBar label="Update" title={`${UPDATED}: reload the page to continue.`} text="Your work is kept.">
      <Button size="sm" variant="primary" onPress={() => location.reload()}>
        Reload
      </Button>
    </TopBar>
  )
}

/** Pages that fill the window subtract the bars' height from their own. */
function reserveHeight(bars: HTMLDivElement): () => void {
  const observer = new ResizeObserver(() =>
    document.documentElement.style.setProperty('--top-bars', `${bars.getBoundingClientRect().height}px`),
  )
  observer.observe(bars)
  return () => observer.disconnect()
}
