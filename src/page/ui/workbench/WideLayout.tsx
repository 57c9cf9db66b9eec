import { useEffect, useLayoutEffect, useCallback, type ReactNode } from 'react'
import { useAppStores, useLessonStores, useRun, useSettings, useUi } from '../../stores/index.ts'
import { useMediaQuery } from '../common/use-media-query.ts'
import { EditorPane } from './EditorPane.tsx'
import { EnlargeButton } from './EnlargeButton.tsx'
import { FoldablePane } from './FoldablePane.tsx'
import {
  BOUNDARIES,
  chosenShare,
  CODE_SHARE,
  codeAbove,
  isTextFolded,
  MONITOR_MEDIA_QUERY,
  RAIL_WIDTH,
  textShare,
  type Boundary,
} from './layout.ts'
import { fitsInStrip, mapSize } from './map-size.ts'
import { PANE_ATTRIBUTE } from './panes.ts'
import { Split, type Side } from './Split.tsx'
import { useWindowSize } from '../common/use-window-size.ts'
import { chooseLayout, useLayout } from './layout-mode.ts'
import styles from './WideLayout.module.css'
import { useFailureNeedsRoom } from './use-failure-room.ts'
import { useParts } from './parts.ts'

/** The height of the header and the time bar together, px. */
const BARS = 120
/** The same in a window so low that the lab may be a strip. */
const LOW_BARS = 104
/** Below this width, in px, the map would leave the panels beside it too little room. */
const ROOM_FOR_BOTH = 640

/** [U9] The text on the left, the code and the lab on the right, and the time bar under them all. */
export function WideLayout() {
  const { Text, TimeBar } = useParts()
  const { settings } = useAppStores()
  const { ui } = useLessonStores()
  const isFolded = useSettings(isTextFolded)
  const width = useWindowSize('innerWidth')
  const share = useSettings((state) => textShare(state, width))
  const foldText = useCallback(
    (folds: boolean) => settings.getState().setFolded('wide', folds ? ['prose'] : []),
    [settings],
  )
  useEffect(
    () =>
      ui.subscribe(({ asked, sheet }, before) => {
        if (asked !== before.asked && sheet === 'prose') foldText(false)
      }),
    [ui, foldText],
  )
  const text = (
    <FoldablePane isFolded={isFolded} rail={{ title: 'Lesson text', onOpen: () => foldText(false) }}>
      <Text />
    </FoldablePane>
  )
  return (
    <main className={styles.layout}>
      <Split
        orientation="horizontal"
        label="Width of the lesson text"
        share={share}
        onMove={useBoundary('text').move}
        sides={[
          { id: 'prose', content: text, minSize: 200, foldedSize: RAIL_WIDTH, isFolded, onFold: () => foldText(true) },
          {
            id: 'work',
            content: <Work width={width * (1 - share / 100)} />,
            minSize: 400,
            isFolded: false,
          },
        ]}
      />
      <div className={styles.time} tabIndex={-1} {...{ [PANE_ATTRIBUTE]: 'time' }}>
        <TimeBar />
      </div>
    </main>
  )
}

/** The code and the lab, which share `width` px. */
function Work({ width }: { width: number }) {
  const app = useAppStores()
  const stores = useLessonStores()
  const isMonitor = useMediaQuery(MONITOR_MEDIA_QUERY)
  const enlarged = useUi((ui) => ui.enlarged)
  const isWatching = useLayout() === 'watch'
  const hasCode = enlarged === null ? !isWatching : enlarged === 'code'
  const { chosen, move } = useBoundary(isMonitor ? 'code-beside' : 'code-above')
  const isLabRaised = useUi((ui) => ui.isLabRaised)
  const above = codeAbove(useWindowSize('innerHeight') - LOW_BARS, isLabRaised)
  const isStarting = useRun(({ status }) => status === 'starting')
  useEffect(() => {
    if (isStarting) stores.ui.getState().raiseLab(true)
  }, [isStarting, stores])
  useLayoutEffect(() => {
    // A hidden pane cannot keep the focus.
    if (document.activeElement?.checkVisibility() === false)
      document.querySelector<HTMLElement>(`[${PANE_ATTRIBUTE}="${hasCode ? 'code' : 'panels'}"]`)?.focus()
  }, [hasCode, enlarged])
  // [U82] The debugger and a comparison have the full height, until the learner turns to the lab.
  const needsHeight = useUi((ui) => ui.debugging !== null || ui.comparison !== null) && !isMonitor && !isLabRaised
  const isLabFolded = enlarged === 'code' || (hasCode && needsHeight)
  const isStrip = hasCode && !isMonitor && chosen === undefined && above.isStrip
  // While the panels show a check's run, its message is above them.
  const showsChecks =
    useUi(({ panel, source }) => panel === 'checks' || source.kind === 'check') && !isLabFolded && !isStrip
  const lab = (
    <Lab
      map={!hasCode ? 'map-watching' : isMonitor ? 'map-above' : 'map-beside'}
      width={width}
      withNotices={!hasCode}
      isStrip={isStrip}
    />
  )
  return (
    <Split
      orientation={isMonitor ? 'horizontal' : 'vertical'}
      label={isMonitor ? 'Width of the code' : 'Height of the code'}
      share={chosen ?? (isMonitor ? CODE_SHARE : above.share)}
      onMove={move}
      sides={[
        side('code', <EditorPane withNotices={hasCode} withFailure={!showsChecks} />, !hasCode, () =>
          chooseLayout('watch', app, stores),
        ),
        side('lab', lab, isLabFolded, () => stores.ui.getState().enlarge('code')),
      ]}
    />
  )
}

interface LabProps {
  /** Says where the map is. */
  map: Extract<Boundary, `map-${string}`>
  width: number
  withNotices: boolean
  isStrip: boolean
}

/** The map and the panels. */
function Lab({ map, width, withNotices, isStrip }: LabProps) {
  const { Notices, PanelDeck, ServiceMap } = useParts()
  const { ui } = useLessonStores()
  const enlarged = useUi((state) => state.enlarged)
  const height = useWindowSize('innerHeight') - BARS
  const isBeside = map === 'map-beside'
  const size = useRun(({ lab }) => mapSize(lab)[isBeside ? 'width' : 'height'])
  // In a tall window, the map grows along with the panels.
  const room = isBeside ? width : Math.min(height, 640)
  const isCrowded = useRun(({ lab }) => isStrip && !fitsInStrip(lab))
  const showsFailure = useFailureNeedsRoom()
  const isMapFolded = enlarged === 'panel' || showsFailure || (isBeside && width < ROOM_FOR_BOTH) || isCrowded
  const { chosen, move } = useBoundary(map)
  const drawing = (
    <div className={styles.map}>
      <ServiceMap />
      <EnlargeButton part="map" className={styles.enlarge} />
    </div>
  )
  // The lab waits for the end of a click, or the button would move away under the pointer. An open menu would not follow.
  const deck = (
    <div
      className={styles.deck}
      onClickCapture={({ target }) => (target as Element).closest('[aria-haspopup]') ?? ui.getState().raiseLab(true)}
      onFocus={({ target }) => target.matches(':focus-visible') && ui.getState().raiseLab(true)}
    >
      <PanelDeck />
    </div>
  )
  return (
    <div className={styles.lab} data-strip={isStrip || undefined} tabIndex={-1} {...{ [PANE_ATTRIBUTE]: 'panels' }}>
      {withNotices && <Notices />}
      <Split
        orientation={isBeside ? 'horizontal' : 'vertical'}
        label={isBeside ? 'Width of the map' : 'Height of the map'}
        share={chosen ?? Math.min(45, (100 * size) / room)}
        onMove={move}
        sides={[
          side('map', drawing, isMapFolded, () => ui.getState().enlarge('panel')),
          side('deck', deck, enlarged === 'map', () => ui.getState().enlarge('map')),
        ]}
      />
    </div>
  )
}

const side = (id: string, content: ReactNode, isFolded: boolean, onFold: () => void): Side => ({
  id,
  content: <FoldablePane isFolded={isFolded}>{content}</FoldablePane>,
  minSize: 100,
  isFolded,
  onFold,
})

/** Where the learner has put a boundary, if anywhere, and the way to store a new place. */
function useBoundary(boundary: Boundary): { chosen: number | undefined; move(share: number): void } {
  const { settings } = useAppStores()
  return {
    chosen: useSettings((state) => chosenShare(state, boundary)),
    move(share) {
      const { layout, setLayout } = settings.getState()
      setLayout(BOUNDARIES, { ...layout[BOUNDARIES], [boundary]: share })
    },
  }
}
