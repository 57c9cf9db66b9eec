import {
  ArrowDownToDot,
  ArrowUpFromDot,
  Columns2,
  CornerLeftUp,
  PanelBottom,
  Pencil,
  Play,
  RedoDot,
  UndoDot,
  X,
} from 'lucide-react'
import { useLayoutEffect } from 'react'
import { tinykeys } from 'tinykeys'
import { conditionAt, describeStepEffect, type Timeline } from '../../../views/debugger/index.ts'
import { clockText } from '../../../views/reducers/index.ts'
import type { DebugSession } from './stores/debug-session.ts'
import { useLessonStores, useUi } from '../../lab/index.ts'
import { useIsPhone, useIsTablet, useIsTouch, useMediaQuery } from '../../shared/use-media-query.ts'
import { IconButton, MODAL_ATTRIBUTE } from '../../design/index.ts'
import { MONITOR_MEDIA_QUERY } from '../../workbench/layout.ts'
import styles from './Debugger.module.css'

const MOVES = [
  { move: 'back', label: 'Step back', keys: 'Shift+F10', Icon: UndoDot },
  { move: 'backInto', label: 'Step back into', keys: 'Alt+F11', Icon: CornerLeftUp },
  { move: 'over', label: 'Step over', keys: 'F10', Icon: RedoDot },
  { move: 'into', label: 'Step into', keys: 'F11', Icon: ArrowDownToDot },
  { move: 'out', label: 'Step out', keys: 'Shift+F11', Icon: ArrowUpFromDot },
] as const

interface Props {
  session: DebugSession
  timeline: Timeline
  step: number
  /** The step whose code is in view: `step`, or one of its callers. */
  shown: number
  isComparing: boolean
  onCompare(): void
}

/** [DB2] The moves with their keys, and where the debugger stands. */
export function Toolbar({ session, timeline, step, shown, isComparing, onCompare }: Props) {
  const { ui } = useLessonStores()
  const { steps, calls, sources } = timeline.recording
  const { call, line, t, result } = steps[shown]!
  const { process, source } = calls[call]!
  const { path, text } = sources[source]!
  const isLabRaised = useUi((state) => state.isLabRaised)
  const [isPhone, isMonitor] = [useIsPhone(), useMediaQuery(MONITOR_MEDIA_QUERY)]
  const isTablet = useIsTablet()
  const isAboveLab = !isPhone && !isTablet && !isMonitor
  // A finger cannot point at a button to see its name. A phone has room for three.
  const isTouch = useIsTouch()
  const isNamed = (move: string) => isTouch && (!isPhone || ['back', 'over', 'into'].includes(move))
  useKeys(session, timeline)
  return (
    <div className={styles.toolbar}>
      <div role="group" aria-label="Steps" className={styles.buttons}>
        <IconButton size="sm" label="Continue to the next breakpoint" keys="F5" onPress={session.resume}>
          <Play aria-hidden />
        </IconButton>
        {MOVES.map(({ move, label, keys, Icon }) => (
          <IconButton
            key={move}
            size="sm"
            label={label}
            keys={keys}
            // A disabled button would lose the focus at the end of the recording.
            aria-disabled={timeline[move](step) === undefined}
            className={isNamed(move) ? styles.named : undefined}
            onPress={() => session.goTo(timeline[move](step))}
          >
            <Icon aria-hidden />
            {isNamed(move) && label.replace('Step ', '')}
          </IconButton>
        ))}
      </div>
      <p className={styles.place} role="status" data-testid="debug-place">
        <b>{process}</b> {path}:{line} <span>at {clockText(t)}</span>
        <span className={styles.spoken}>
          : {text.split('\n', line)[line - 1]?.trim()}{' '}
          {result === undefined ? conditionAt(timeline, shown)?.outcome : describeStepEffect(timeline.recording, shown)}
        </span>
      </p>
      <div className={styles.buttons}>
        <IconButton size="sm" label="Two requests side by side" aria-pressed={isComparing} onPress={onCompare}>
          <Columns2 aria-hidden />
        </IconButton>
        {isAboveLab && (
          <IconButton
            size="sm"
            label="Show the panels"
            aria-pressed={isLabRaised}
            onPress={() => ui.getState().raiseLab(!isLabRaised)}
          >
            <PanelBottom aria-hidden />
          </IconButton>
        )}
        <IconButton size="sm" label="Edit this line" onPress={() => session.edit(shown)}>
          <Pencil aria-hidden />
        </IconButton>
        <IconButton size="sm" label="Close the debugger" keys="Shift+F5" onPress={session.close}>
          <X aria-hidden />
        </IconButton>
      </div>
    </div>
  )
}

function useKeys(session: DebugSession, timeline: Timeline): void {
  useLayoutEffect(() => {
    // Keys can come faster than the page draws, so the step is read from the store.
    const stepping = (move: (typeof MOVES)[number]['move']) => () => {
      const state = session.store.getState()
      if (state.status === 'ready' && state.step !== undefined) session.goTo(timeline[move](state.step))
    }
    const actions: [string, () => void][] = [
      ...MOVES.map(({ move, keys }): [string, () => void] => [keys, stepping(move)]),
      ['F5', session.resume],
      ['Shift+F5', session.close],
    ]
    const bindings = actions.map(([keys, act]) => [
      keys,
      (event: KeyboardEvent) => {
        if (document.querySelector(`[${MODAL_ATTRIBUTE}]`) !== null) return
        event.preventDefault()
        event.stopPropagation()
        act()
      },
    ])
    return tinykeys(window, Object.fromEntries(bindings), { capture: true, ignore: () => false })
  }, [session, timeline])
}
