import { ExternalLink, Play } from 'lucide-react'
import { useEffect } from 'react'
import { useLocation } from 'wouter'
import { useStore } from 'zustand/react'
import { clockText } from '../../../views/reducers/index.ts'
import { pageTimers } from '../../shared/hooks.tsx'
import { useLesson, useLessonStores, useRun, useUi, type SharedRunView } from '../../lab/index.ts'
import { hasRun } from '../../playground/stores/project-link.ts'
import { watchAttention } from '../../shared/detect-unattended.ts'
import { LessonCommands } from './commands/LessonCommands.tsx'
import { Button, Toasts } from '../../design/index.ts'
import { EditorPane } from '../../workbench/EditorPane.tsx'
import { PanelDeck, ServiceMap, TimeBar } from './lazy-panels.tsx'
import { Notices } from './notices/Notices.tsx'
import { RunControls } from '../../workbench/RunControls.tsx'
import { useTitle } from '../../shared/use-title.ts'
import { buildShareUrl } from '../../workbench/share/share-url.ts'
import { replayStatusText } from '../../workbench/share/replay-text.ts'
import choice from '../../workbench/LayoutSwitch.module.css'
import styles from './EmbedPage.module.css'
import { PartsContext } from '../../workbench/parts.ts'
import { PARTS } from './parts.ts'

/** [PG5] A shared lab in a frame of another page. The sandbox is downloaded only once the reader starts the lab. */
export default function EmbedPage() {
  const { run, ui, shared } = useLessonStores()
  const { title } = useLesson()
  const [path] = useLocation()
  const showsCode = useUi((state) => state.sheet === 'code')
  const hasMap = useUi((state) => state.enlarged !== 'panel')
  const hasStarted = useRun((state) => state.runId !== '')
  useTitle(title)
  useEffect(() => watchAttention(document, pageTimers, run.getState().setUnattended), [run])
  return (
    <LessonCommands>
      <div className={styles.page}>
        <header className={styles.header}>
          <h1 title={title}>{title}</h1>
          <div className={choice.choices} role="group" aria-label="View">
            <button type="button" aria-pressed={!showsCode} onClick={() => ui.getState().showSheet('panels')}>
              Lab
            </button>
            <button type="button" aria-pressed={showsCode} onClick={() => ui.getState().showSheet('code')}>
              Code
            </button>
          </div>
          {hasStarted && <RunControls />}
          <a href={buildShareUrl(path.replace('/embed/', '/run/'))} target="_blank" rel="noopener">
            Open in Faultline <ExternalLink aria-hidden="true" />
          </a>
        </header>
        <main className={styles.main}>
          {showsCode ? (
            <PartsContext value={PARTS}>
              <EditorPane />
            </PartsContext>
          ) : (
            <>
              <Notices />
              <div className={hasStarted ? styles.map : styles.fill} hidden={!hasMap}>
                <ServiceMap />
              </div>
              {hasStarted ? (
                <div className={styles.fill}>
                  <PanelDeck />
                </div>
              ) : (
                <Start shared={shared!} />
              )}
            </>
          )}
        </main>
        {hasStarted && (
          <footer className={styles.footer}>
            <Difference shared={shared!} />
            <TimeBar />
          </footer>
        )}
      </div>
      <Toasts />
    </LessonCommands>
  )
}

function Start({ shared }: { shared: SharedRunView }) {
  const { run } = useLessonStores()
  return (
    <div className={styles.start}>
      <Button variant="primary" icon={<Play />} onPress={() => void run.getState().start()}>
        {hasRun(shared.store.getState().link) ? 'Replay this run' : 'Run this lab'}
      </Button>
      <p>These Python services run in your browser. The first run downloads Python and its libraries.</p>
    </div>
  )
}

/** The post may describe a run that this replay no longer matches. */
function Difference({ shared }: { shared: SharedRunView }) {
  const state = useStore(shared.store)
  const { kind } = state.arrival
  return (
    <p role="status" className={styles.difference}>
      {(kind === 'differs' || kind === 'missing') && replayStatusText(state, clockText)}
    </p>
  )
}
