import { useAppStores, useSettings } from '../shared/hooks.tsx'
import { useLessonStores, useUi } from '../lab/index.ts'
import { useMediaQuery } from '../shared/use-media-query.ts'
import { EditorPane } from './EditorPane.tsx'
import { useIsShown } from './introduced-controls.ts'
import { Lab, TimeRow } from './Lab.tsx'
import { CODE_SHARE, codeAbove, MONITOR_MEDIA_QUERY, textShare } from './layout.ts'
import { side, useBoundary } from './sides.tsx'
import { Split } from './Split.tsx'
import { useWindowSize } from '../shared/use-window-size.ts'
import { chooseLayout } from './layout-mode.ts'
import styles from './WideLayout.module.css'
import { useHasCode } from './use-has-code.ts'
import { useTextSide } from './use-text-side.tsx'

/** The height of the header and the time bar together, px, in a window so low that the lab may be a strip. */
const LOW_BARS = 104
const HEADER = 48

/** [U9] The text on the left, the code and the lab on the right, and the time bar under them all. */
export function WideLayout() {
  const width = useWindowSize('innerWidth')
  const share = useSettings((state) => textShare(state, width))
  return (
    <main className={styles.layout}>
      <Split
        orientation="horizontal"
        label="Width of the lesson text"
        share={share}
        onMove={useBoundary('text').move}
        sides={[
          useTextSide(),
          {
            id: 'work',
            content: <Work width={width * (1 - share / 100)} />,
            minSize: 400,
            isFolded: false,
          },
        ]}
      />
      <TimeRow />
    </main>
  )
}

/** The code and the lab, which share `width` px. */
function Work({ width }: { width: number }) {
  const app = useAppStores()
  const stores = useLessonStores()
  const isMonitor = useMediaQuery(MONITOR_MEDIA_QUERY)
  const enlarged = useUi((ui) => ui.enlarged)
  const hasCode = useHasCode()
  const { chosen, move } = useBoundary(isMonitor ? 'code-beside' : 'code-above')
  const isLabRaised = useUi((ui) => ui.isLabRaised)
  const bars = useIsShown('time') ? LOW_BARS : HEADER
  const above = codeAbove(useWindowSize('innerHeight') - bars, isLabRaised)
  // [U82] The debugger and a comparison have the full height, until the learner turns to the lab.
  const needsHeight = useUi((ui) => ui.debugging !== null || ui.comparison !== null) && !isMonitor && !isLabRaised
  const hasLab = useIsShown('lab')
  const isLabFolded = enlarged === 'code' || (hasCode && (needsHeight || !hasLab))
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
