import { Suspense } from 'react'
import { Guard } from '../../design/Guard.tsx'
import { renewableLazy } from '../../design/renewable-lazy.tsx'

const OfflineMark = renewableLazy(() => import('./OfflineMark.tsx'))

/** [U18] Without a service worker nothing is available offline, so a first visit does not load the code that looks. */
const IfControlled = ({ part }: { part: string }) => navigator.serviceWorker?.controller && <OfflineMark part={part} />

/** In a sandboxed frame, even asking for the service worker throws. */
export const LazyOfflineMark = ({ part }: { part: string }) => (
  <Guard instead={() => null}>
    <Suspense>
      <IfControlled part={part} />
    </Suspense>
  </Guard>
)
