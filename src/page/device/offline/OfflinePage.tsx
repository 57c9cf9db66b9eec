import { Download } from 'lucide-react'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand/react'
import { useAppStores } from '../../shared/hooks.tsx'
import { cancelDownload, download, downloads, removeDownloads, type Overview } from './stores/downloads.ts'
import { describeStorage, type StorageRisk } from '../../shared/stores/storage/durability.ts'
import { useTitle } from '../../shared/use-title.ts'
import { CourseHeader } from '../../course/header/CourseHeader.tsx'
import { groupByPart } from '../../course/lesson-position.ts'
import { Badge } from '../../design/Badge.tsx'
import { Button } from '../../design/Button.tsx'
import { megabytesText, outcomeText, whyNotOffline } from './offline-text.ts'
import { useOverview } from './use-downloads.ts'
import styles from './OfflinePage.module.css'

/** [K25] Downloads a part or the whole course, and removes it again. */
export default function OfflinePage() {
  useTitle('Download for offline use')
  const { school } = useAppStores()
  const whyNot = whyNotOffline()
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <h1>Download for offline use</h1>
        <p>
          Once a part is downloaded, you can read, run, check and debug its lessons without a network. The parts share
          most of their files, so only the first download is large.
          {school && ' Signing in, handing in and the school’s exams still need a network.'}
        </p>
        {whyNot === null ? <Downloads /> : <p className={styles.note}>{whyNot}</p>}
      </main>
    </>
  )
}

function Downloads() {
  const parts = groupByPart(useAppStores().cards)
  const overview = useOverview()
  if (overview === null) return <p>Checking what this browser has downloaded…</p>
  if (overview === 'unknown')
    return (
      <p role="alert" className={styles.note}>
        The site cannot be reached, and no part is available offline. Come back once you are online.
      </p>
    )
  return (
    <>
      <ul className={styles.rows}>
        <Row title="The whole course" parts={parts.map(({ id }) => id)} overview={overview} isMain />
        {parts.length > 1 &&
          parts.map(({ id, order, title }) => (
            <Row key={id} title={`Part ${order}: ${title}`} parts={[id]} overview={overview} />
          ))}
      </ul>
      <Stored bytes={overview.stored} />
    </>
  )
}

function Row(props: { title: string; parts: string[]; overview: Overview; isMain?: boolean }) {
  const { title, parts, overview, isMain } = props
  const { progress, outcome, parts: latest } = useStore(downloads)
  const { isAvailable, size, wasDownloaded } = overview.of(parts)
  const isLatest = latest.join() === parts.join()
  const isRunning = isLatest && progress !== null
  const hasStopped = isLatest && outcome !== null && outcome.kind !== 'done'
  const action = isRunning ? 'Cancel' : hasStopped ? 'Resume' : wasDownloaded ? 'Update' : 'Download'
  return (
    <li aria-label={title}>
      <h2>{title}</h2>
      {isAvailable && !isRunning ? (
        <Badge meaning="healthy">Available offline</Badge>
      ) : (
        <>
          <span className={styles.size}>
            {isRunning
              ? progress.total > 0 && `${Math.floor(progress.loaded / 1e6)} of ${megabytesText(progress.total)}`
              : size > 0 && megabytesText(size)}
          </span>
          <Button
            variant={isMain && !isRunning ? 'primary' : 'secondary'}
            icon={!isRunning && <Download aria-hidden="true" />}
            aria-label={`${action}: ${title}`}
            isDisabled={progress !== null && !isRunning}
            onPress={isRunning ? cancelDownload : () => void download(parts)}
          >
            {action}
          </Button>
        </>
      )}
      {isRunning && (
        <progress aria-label="Download" {...(progress.total > 0 && { value: progress.loaded, max: progress.total })} />
      )}
      <p role="status" className={hasStopped ? styles.note : 'visually-hidden'}>
        {isLatest && outcome !== null && outcomeText(outcome)}
      </p>
    </li>
  )
}

const RISKS: Record<StorageRisk, string> = {
  persistent: 'The browser will not delete them.',
  'best-effort': 'The browser may delete them when the disk is nearly full.',
  inactivity: 'The browser may delete them after seven days without a visit.',
  frame: 'The browser may delete them when you quit it.',
  blocked: '',
}

function Stored({ bytes }: { bytes: number }) {
  const { progress, outcome, parts } = useStore(downloads)
  const [risk, setRisk] = useState<StorageRisk | null>(null)
  useEffect(() => void describeStorage().then((state) => setRisk(state.risk)), [outcome])
  return (
    <div className={styles.stored}>
      <p role="status">
        {parts.length === 0 && outcome !== null && `${outcomeText(outcome)} `}
        {bytes > 0 && `The files for labs and the editor take ${megabytesText(bytes)}. ${risk ? RISKS[risk] : ''}`}
      </p>
      {bytes > 0 && (
        <Button isDisabled={progress !== null} onPress={() => void removeDownloads()}>
          Remove the downloads
        </Button>
      )}
    </div>
  )
}
