import { Suspense, type ComponentType } from 'react'
import { useLessonStores } from '../../lab/index.ts'
import { Failure } from '../../design/Failure.tsx'
import type { Failed } from '../../design/Guard.tsx'
import { lazyPart } from '../../design/lazy.tsx'
import { Guarded } from '../../design/Guarded.tsx'
import { renewableLazy } from '../../design/renewable-lazy.tsx'

/**
 * The panels are a separate chunk, which loads after the text, in parallel with the editor. Their space stays empty
 * until then, so that nothing moves.
 */
const importPanels = () => import('./panels/index.ts')

const TITLES = { ServiceMap: 'The map', PanelDeck: 'The panels', TimeBar: 'The time bar' }

function later<Props extends object>(name: keyof typeof TITLES): ComponentType<Props> {
  const Panel = renewableLazy(async () => ({ default: (await importPanels())[name] as ComponentType<object> }))
  return (props) => (
    <Guarded title={TITLES[name]}>
      <Suspense>
        <Panel {...props} />
      </Suspense>
    </Guarded>
  )
}

export const ServiceMap = later<{ snug?: boolean }>('ServiceMap')
export const PanelDeck = later<{ onShowMap?: (() => void) | undefined }>('PanelDeck')
export const TimeBar = later('TimeBar')

/** The debugger and a comparison take the code's room, so the learner can also close them after a failure. */
function Covering({ failed, title }: { failed: Failed; title: string }) {
  const { ui } = useLessonStores()
  const close = () => {
    ui.getState().closeDebugger()
    ui.getState().compare(null)
  }
  return <Failure {...failed} title={title} takesFocus onClose={close} />
}

const LazyDebugger = lazyPart(
  () => import('../../panels/debugger/Debugger.tsx'),
  (failed) => <Covering failed={failed} title="The debugger" />,
)

export const Debugger = () => (
  <Suspense>
    <LazyDebugger />
  </Suspense>
)

export const Comparison = lazyPart(
  () => import('../../lesson/Comparison.tsx'),
  (failed) => <Covering failed={failed} title="The comparison" />,
)
