import { Suspense, type ComponentType } from 'react'
import { Guarded } from '../design/Guarded.tsx'
import { renewableLazy } from '../design/renewable-lazy.tsx'

/**
 * The panels are a separate chunk, which loads after the text, in parallel with the editor. Their space stays empty
 * until then, so that nothing moves.
 */
const importPanels = () => import('../panels/index.ts')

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
export const PanelDeck = later('PanelDeck')
export const TimeBar = later('TimeBar')

const LazyDebugger = renewableLazy(() => import('../debugger/Debugger.tsx'))

export const Debugger = () => (
  <Guarded title="The debugger">
    <Suspense>
      <LazyDebugger />
    </Suspense>
  </Guarded>
)
