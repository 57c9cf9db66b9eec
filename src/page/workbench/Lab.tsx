import { getLayoutLab, useLessonStores, useRun, useUi } from '../lab/index.ts'
import { useWindowSize } from '../shared/use-window-size.ts'
import { EnlargeButton } from './EnlargeButton.tsx'
import { anchorOf, useIsShown } from './introduced-controls.ts'
import type { Boundary } from './layout.ts'
import { mapSize } from './map-size.ts'
import { PANE_ATTRIBUTE } from './panes.ts'
import { useParts } from './parts.ts'
import { side, useBoundary } from './sides.tsx'
import { Split } from './Split.tsx'
import { useDisplacedMap, useFailureNeedsRoom } from './use-map-room.ts'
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

/** The panels and the map. [U27] The panels come first, so that their tabs stay in place when the map comes or goes. */
export function Lab({ map, width, withNotices, isStrip }: LabProps) {
  const { Notices, PanelDeck, ServiceMap } = useParts()
  const { ui } = useLessonStores()
  const enlarged = useUi((state) => state.enlarged)
  const height = useWindowSize('innerHeight') - BARS
  const isBeside = map === 'map-beside'
  const size = useRun((run) => mapSize(getLayoutLab(run))[isBeside ? 'width' : 'height'])
  // In a tall window, the map grows along with the panels.
  const room = isBeside ? width : Math.min(height, map === 'map-tablet' ? 560 : 640)
  const keepMap = useDisplacedMap()
  const { enlarge, raiseLab } = ui.getState()
  const isNarrow = isBeside && width < ROOM_FOR_BOTH && enlarged === null
  const showMap = isNarrow ? () => enlarge('map') : (keepMap ?? (isStrip ? () => raiseLab(true) : undefined))
  const showsFailure = useFailureNeedsRoom()
  const isMapFolded = enlarged === 'panel' || showsFailure || showMap !== undefined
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
      onClickCapture={({ target }) => (target as Element).closest('[aria-haspopup]') ?? raiseLab(true)}
      onFocus={({ target }) => target.matches(':focus-visible') && raiseLab(true)}
    >
      <PanelDeck onShowMap={showsFailure ? undefined : showMap} />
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
        label={isBeside ? 'Width of the panels' : 'Height of the panels'}
        share={100 - (chosen ?? Math.min(45, (100 * size) / room))}
        onMove={(share) => move(100 - share)}
        sides={[
          side('deck', deck, enlarged === 'map', () => enlarge('map')),
          side('map', drawing, isMapFolded, () => enlarge('panel')),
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
