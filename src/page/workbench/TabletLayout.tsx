import { useAppStores, useSettings } from '../shared/hooks.tsx'
import { useLessonStores, useUi } from '../lab/index.ts'
import { useWindowSize } from '../shared/use-window-size.ts'
import { EditorPane } from './EditorPane.tsx'
import { useIsShown } from './introduced-controls.ts'
import { Lab, TimeRow } from './Lab.tsx'
import { tabletTextShare } from './layout.ts'
import { chooseLayout } from './layout-mode.ts'
import { side, useBoundary } from './sides.tsx'
import { Split } from './Split.tsx'
import { useHasCode } from './use-has-code.ts'
import { useTextSide } from './use-text-side.tsx'
import styles from './WideLayout.module.css'

/** In per cent: the height above the code, which the debugger needs more of. */
const SHARES = { above: 58, aboveDebugger: 50 }

/** [U87] The text beside the lab, and below them the code in the full width. */
export function TabletLayout() {
  const app = useAppStores()
  const stores = useLessonStores()
  const { enlarge } = stores.ui.getState()
  const hasCode = useHasCode()
  const isCodeEnlarged = useUi((ui) => ui.enlarged === 'code')
  const hasLab = useIsShown('lab')
  const needsHeight = useUi((ui) => ui.debugging !== null || ui.comparison !== null)
  const showsChecks = useUi(({ panel, source }) => panel === 'checks' || source.kind === 'check') && !isCodeEnlarged
  const [across, down] = [useBoundary('tablet-text'), useBoundary('tablet-code')]
  const share = useSettings(tabletTextShare)
  const width = useWindowSize('innerWidth') * (1 - share / 100)
  const lab = <Lab map="map-tablet" width={width} withNotices={!hasCode} isStrip={false} />
  const above = (
    <Split
      orientation="horizontal"
      label="Width of the lesson text"
      share={share}
      onMove={across.move}
      sides={[useTextSide(), side('lab', lab, hasCode && !hasLab, () => enlarge('code'))]}
    />
  )
  return (
    <main className={styles.layout}>
      <Split
        orientation="vertical"
        label="Height of the text and the lab"
        share={down.chosen ?? (needsHeight ? SHARES.aboveDebugger : SHARES.above)}
        onMove={down.move}
        sides={[
          side('above', above, isCodeEnlarged, () => enlarge('code')),
          side('code', <EditorPane withNotices={hasCode} withFailure={!showsChecks} />, !hasCode, () =>
            chooseLayout('watch', app, stores),
          ),
        ]}
      />
      <TimeRow />
    </main>
  )
}
