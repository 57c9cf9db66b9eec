import { Suspense, useEffect, useRef } from 'react'
import { BookOpen, Code, Network, Play, Square } from 'lucide-react'
import {
  isDeployed,
  useLessonStores,
  useRun,
  useStarting,
  useUi,
  isLive,
  type LessonStores,
  type Sheet,
} from '../lab/index.ts'
import { useCommand } from './commands/use-command.ts'
import { classes } from '../design/index.ts'
import { Guarded } from '../design/Guarded.tsx'
import { EditorPane } from './EditorPane.tsx'
import { useIsShown } from './introduced-controls.ts'
import styles from './PhoneLayout.module.css'
import { useDisplacedMap, useFailureNeedsRoom } from './use-map-room.ts'
import { useParts } from './parts.ts'

const SHEETS: { id: Sheet; title: string; Icon: typeof Code }[] = [
  { id: 'prose', title: 'Lesson', Icon: BookOpen },
  { id: 'code', title: 'Code', Icon: Code },
  { id: 'panels', title: 'Lab', Icon: Network },
]

/** Shows one part at a time: the text first, with code and panels over it in full height. Run is always visible. */
export function PhoneLayout() {
  const { Text, SheetFoot, PanelDeck, ServiceMap, TimeBar } = useParts()
  const hasTime = useIsShown('time')
  const sheet = useUi((ui) => ui.sheet)
  const isPanelEnlarged = useUi((ui) => ui.enlarged === 'panel')
  const showsFailure = useFailureNeedsRoom()
  const showMap = useDisplacedMap()
  const isDebugging = useUi((ui) => ui.debugging !== null)
  const showsChecks = useUi((ui) => ui.panel === 'checks')
  const asked = useUi((ui) => ui.asked)
  const sheets = useRef<HTMLDivElement>(null)
  const deck = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const at = document.activeElement
    if (asked === 0 || at?.closest('nav')) return
    // A link has asked for this sheet, and is now hidden behind it.
    deck.current?.scrollIntoView({ block: 'nearest' })
    if (at === document.body || at?.checkVisibility() === false)
      (deck.current ?? (sheets.current!.lastElementChild as HTMLElement)).focus({ preventScroll: true })
  }, [asked])
  return (
    <main className={styles.layout}>
      <div ref={sheets} className={styles.sheets}>
        <div className={styles.sheet} tabIndex={-1} hidden={sheet !== 'prose'}>
          <Guarded title="The text">
            <Text />
          </Guarded>
        </div>
        {sheet === 'code' && (
          <div className={classes(styles.sheet, styles.over)} tabIndex={-1}>
            <div className={styles.editor}>
              <EditorPane />
            </div>
            {!isDebugging && <SheetFoot sheet="code" />}
          </div>
        )}
        {sheet === 'panels' && (
          <div className={classes(styles.sheet, styles.over)}>
            <div ref={deck} className={styles.deck} tabIndex={-1}>
              <PanelDeck onShowMap={showMap} />
            </div>
            {!isPanelEnlarged && !showsFailure && !showMap && (
              <div className={styles.map}>
                <ServiceMap snug />
              </div>
            )}
            {showsChecks && !showsFailure && <SheetFoot sheet="panels" />}
            {hasTime && !showsFailure && (
              <div className={styles.time}>
                <TimeBar />
              </div>
            )}
          </div>
        )}
      </div>
      <BottomBar />
    </main>
  )
}

const SUBJECTS: Partial<Record<LessonStores['kind'], string>> = {
  sitting: 'Sitting',
  incident: 'Incident',
  folder: 'Folder',
  project: 'Project',
  host: 'Host',
}

function BottomBar() {
  const { DeployButton } = useParts()
  const sheet = useUi((ui) => ui.sheet)
  const showSheet = useUi((ui) => ui.showSheet)
  const { kind } = useLessonStores()
  return (
    <nav className={styles.bar} aria-label="Lesson, code, lab">
      {SHEETS.map(({ id, title, Icon }) => (
        <button
          key={id}
          type="button"
          aria-current={sheet === id ? 'page' : undefined}
          className={classes(styles.item, sheet === id && styles.current)}
          onClick={() => showSheet(id)}
        >
          <Icon aria-hidden="true" />
          {id === 'prose' ? (SUBJECTS[kind] ?? 'Lesson') : title}
        </button>
      ))}
      {!isDeployed(kind) ? (
        <RunItem />
      ) : (
        <Suspense>
          <DeployButton className={classes(styles.item, styles.run)} />
        </Suspense>
      )}
    </nav>
  )
}

function RunItem() {
  const command = useCommand()
  const status = useRun((run) => run.status)
  const starting = useStarting()
  const live = isLive({ status })
  const Icon = live ? Square : Play
  return (
    <button
      type="button"
      className={classes(styles.item, styles.run)}
      disabled={starting}
      onClick={() => command(live ? 'stop' : 'run')}
    >
      <Icon aria-hidden="true" fill={live ? 'currentColor' : 'none'} />
      {starting ? 'Starting…' : live ? 'Stop' : 'Run'}
    </button>
  )
}
