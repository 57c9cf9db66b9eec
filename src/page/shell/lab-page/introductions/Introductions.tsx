import { useCallback, useEffect, useState } from 'react'
import { useAppStores } from '../../../shared/hooks.tsx'
import { useChecks, useLessonStores, useUi, type Sheet } from '../../../lab/index.ts'
import { useIsPhone, useIsTablet } from '../../../shared/use-media-query.ts'
import { anchorOf, useIsShown, type Control } from '../../../workbench/introduced-controls.ts'
import { PANE_ATTRIBUTE } from '../../../workbench/panes.ts'
import { useHasSolution } from '../../../workbench/SolutionButton.tsx'
import { CONTROL_NAMES, DESCRIPTIONS } from './descriptions.ts'
import { listControlsInUse } from './needed-by-state.ts'
import { findNeeds } from './needed-by-text.ts'
import styles from './Introductions.module.css'

/** A passage needs its control once it has risen this far into the window. */
const READING_AREA = '0px 0px -20% 0px'

/** On a phone, a note waits for a sheet that has its control. The other controls are in the lab's. */
const SHEETS: Partial<Record<Control, Sheet[]>> = {
  check: ['prose', 'code'],
  files: ['code'],
  solution: ['code'],
  layout: [],
  navigation: [],
}

/** [U83] Shows a beginner each control when it is first needed, with a note that says what it is for. */
export default function Introductions() {
  const app = useAppStores()
  const stores = useLessonStores()
  const hasLab = useIsShown('lab')
  const [isPhone, isTablet] = [useIsPhone(), useIsTablet()]
  const hasSolution = useHasSolution()
  const [waiting, setWaiting] = useState<readonly Control[]>([])
  const meet = useCallback(
    (needed: readonly Control[]) => {
      const { metControls, meetControls } = app.settings.getState()
      const fresh = [...new Set(needed)].filter((one) => !metControls.includes(one))
      const possible = fresh.filter((one) => one !== 'solution' || hasSolution)
      if (possible.length === 0) return
      meetControls(possible)
      setWaiting((earlier) => [...earlier, ...possible])
    },
    [app, hasSolution],
  )

  useEffect(() => {
    const look = () => meet(listControlsInUse(app, stores))
    look()
    const { ui, run, checks, workspace } = stores
    const stops = [ui, run, checks, workspace, app.progress].map((store) => store.subscribe(look))
    return () => stops.forEach((stop) => stop())
  }, [app, stores, meet])

  useEffect(() => {
    const needs = findNeeds(document.querySelector(`[${PANE_ATTRIBUTE}="prose"]`)!, stores.lesson)
    const observer = new IntersectionObserver(
      (entries) => meet(entries.flatMap(({ isIntersecting, target }) => (isIntersecting ? needs.get(target)! : []))),
      { rootMargin: READING_AREA },
    )
    // Until the lab is there, the first screen stays as it is.
    for (const [element, control] of needs) if (hasLab || control === 'check') observer.observe(element)
    return () => observer.disconnect()
    // Another layout, as after turning a tablet, renders the text afresh.
  }, [stores, hasLab, meet, isPhone, isTablet])

  // Whoever has pressed Check needs the room for its result, and no introduction.
  const hasChecked = useChecks(({ status, step }) => status !== 'idle' && !step)
  if (hasChecked && waiting.includes('check')) setWaiting(waiting.filter((one) => one !== 'check'))
  const sheet = useUi((ui) => ui.sheet)
  const control = waiting.find((one) => !isPhone || (SHEETS[one] ?? ['panels']).includes(sheet))
  const next = useCallback(() => setWaiting((all) => all.filter((one) => one !== control)), [control])
  return (
    <div role="status" aria-label="New on the page">
      {control && <Note key={control} control={control} onRead={next} />}
    </div>
  )
}

/** In ms. A click or a key removes the note, but not before it can have been read. */
const SHOWN = { least: 3000, most: 12_000 }

/** It takes neither clicks nor the focus, so it is never in the learner's way. */
function Note({ control, onRead }: { control: Control; onRead(): void }) {
  useEffect(() => {
    const gone = new AbortController()
    let [hasActed, isRead] = [false, false]
    const onAct = () => (isRead ? onRead() : (hasActed = true))
    for (const type of ['pointerdown', 'keydown']) addEventListener(type, onAct, { capture: true, signal: gone.signal })
    const timers = [
      setTimeout(() => (hasActed ? onRead() : (isRead = true)), SHOWN.least),
      setTimeout(onRead, SHOWN.most),
    ]
    return () => {
      timers.forEach(clearTimeout)
      gone.abort()
    }
  }, [onRead])
  return (
    <p className={styles.note} data-control={control} style={{ positionAnchor: anchorOf(control) }}>
      <b>{CONTROL_NAMES[control]}</b> {DESCRIPTIONS[control]}
    </p>
  )
}
