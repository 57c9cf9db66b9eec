import { Bug, FilePlus2 } from 'lucide-react'
import { use, useEffect, useRef } from 'react'
import { useStore } from 'zustand/react'
import { selectPytestFiles } from '../../../contract/folder.ts'
import { countText } from '../../../views/reducers/units.ts'
import type { BreaksStore, BreaksStores } from './stores/state.ts'
import { canEdit, useCheckCount, useLessonStores, useRun, useWorkspace } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'
import { CheckTrialStatus } from './CheckTrialStatus.tsx'
import { SearchReport } from './SearchReport.tsx'
import { SetUpForm } from './SetUpForm.tsx'
import styles from './Breaks.module.css'

/** The learner's own checks, and the search for failures that no check has thought of. */
export function ProjectChecks() {
  const { breaks } = useLessonStores<BreaksStores>()
  return breaks === undefined ? null : <Section breaks={use(breaks())} />
}

function Section({ breaks }: { breaks: BreaksStore }) {
  const isSearching = useStore(breaks, ({ status }) => status === 'searching')
  const isUsed = useStore(breaks, ({ status, failure }) => status !== 'idle' || failure !== null)
  const hasFound = useStore(breaks, ({ found }) => found.length > 0)
  const writing = useStore(breaks, (state) => state.writing)
  const isWriting = writing === 'trying'
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  const section = useRef<HTMLElement>(null)
  // The section is near the pane's lower edge, and the report grows below it.
  useEffect(() => {
    if (isSearching || hasFound || isWriting) section.current?.scrollIntoView({ block: 'start' })
  }, [isSearching, hasFound, isWriting])
  const isStarted = useRun(({ status }) => status === 'running' || status === 'paused')
  const start = useRun((run) => run.start)
  // [E43] A link starts the lab, and is followed once, when that has its packages.
  useEffect(() => {
    const address = new URL(location.href)
    const link = address.searchParams.get('finding')
    if (link === null) return
    if (!isStarted) return void start()
    address.searchParams.delete('finding')
    history.replaceState(history.state, '', address)
    void breaks.getState().debugLinked(link)
  }, [breaks, isStarted, start])
  const { search, stop, newCheck } = breaks.getState()
  return (
    <section ref={section} className={styles.section} aria-labelledby="project-checks">
      <h2 id="project-checks">Checks</h2>
      <CheckFiles />
      <div className={styles.actions}>
        <Button
          size="sm"
          icon={<FilePlus2 aria-hidden />}
          isDisabled={!isEditable || isWriting}
          onPress={() => void newCheck()}
        >
          New check
        </Button>
        <Button size="sm" icon={<Bug aria-hidden />} onPress={isSearching ? stop : () => void search()}>
          {isSearching ? 'Stop searching' : 'Find what breaks'}
        </Button>
      </div>
      <CheckTrialStatus trial={writing} />
      {!isUsed && <p className={styles.soft}>“Find what breaks” injects faults to expose bugs your checks miss.</p>}
      <SetUpForm breaks={breaks} isEditable={isEditable} />
      <SearchReport breaks={breaks} />
    </section>
  )
}

function CheckFiles() {
  const count = useCheckCount()
  const files = useWorkspace((workspace) => workspace.files)
  const paths = Object.keys(selectPytestFiles(files)).filter((path) => /\/(test_[^/]*|[^/]*_test)\.py$/.test(path))
  if (paths.length === 0) return <p className={styles.soft}>A check is a pytest function that tests your services.</p>
  return (
    <p className={styles.soft}>
      {countText(count, 'check')} in{' '}
      {paths.map((path, i) => (
        <span key={path}>
          {i > 0 && ', '}
          <a href="#" data-file={path}>
            {path.slice('checks/'.length)}
          </a>
        </span>
      ))}
    </p>
  )
}
