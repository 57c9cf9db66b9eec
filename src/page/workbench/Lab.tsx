import { getLayoutLab, useLessonStores, useRun, useUi } from '../lab/index.ts'
import { useWindowSize } from '../shared/use-window-size.ts'
import { EnlargeButton } from './EnlargeButton.tsx'
import { anchorOf, useIsShown } from './introduced-controls.ts'
import type { Boundary } from './layout.ts'
import { fitsInStrip, mapSize } from './map-size.ts'
import { PANE_ATTRIBUTE } from './panes.ts'
import { useParts } from './parts.ts'
import { side, useBoundary } from './sides.tsx'
import { Split } from './Split.tsx'
import { useFailureNeedsRoom } from './use-failure-room.ts'
import styles from './WideLayout.module.css'

/** The height of the header and the time bar together, px. */
const BARS = 120
/** Below this width, in px, the map would leave the panels beside it too little room. */
const ROOM_FOR_BOTH = 640

interface LabProps {
  /** Says where the map is. */
  map: Extract<Boundary, `map-${string}`>
  width: number
  withNotices: boolean
  isStrip: boolean
}

/** The map and the panels. */
export function Lab({ map, width, withNotices, isStrip }: LabProps) {
  const { Notices, PanelDeck, ServiceMap } = useParts()
  const { ui } = useLessonStores()
  const enlarged = useUi((state) => state.enlarged)
  const height = useWindowSize('innerHeight') - BARS
  const isBeside = map === 'map-beside'
  const size = useRun((run) => mapSize(getLayoutLab(run))[isBeside ? 'width' : 'height'])
  // In a tall window, the map grows along with the panels.
  const room = isBeside ? width : Math.min(height, map === 'map-tablet' ? 560 : 640)
  const isCrowded = useRun((run) => isStrip && !fitsInStrip(getLayoutLab(run)))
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
    <div
      className={styles.lab}
      style={{ anchorName: anchorOf('lab') }}
      data-strip={isStrip || undefined}
      tabIndex={-1}
      {...{ [PANE_ATTRIBUTE]: 'panels' }}
    >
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

/** The foot of a page with panes. */
export function TimeRow() {
  const { TimeBar } = useParts()
  if (!useIsShown('time')) return null
  return (
    <div
      className={styles.time}
      style={{ anchorName: anchorOf('time') }}
      tabIndex={-1}
      {...{ [PANE_ATTRIBUTE]: 'time' }}
    >
      <TimeBar />
    </div>
  )
}
