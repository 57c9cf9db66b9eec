import { Suspense } from 'react'
import { afterIdleWork } from '../../shared/idle.ts'
import type { MapContent } from './map-content.ts'
import { lazyOptional } from '../../design/lazy.tsx'

/** [U18] The table repeats what the map's buttons say, so it waits for the editor, and may fail to load. */
const MapTable = lazyOptional(async () => {
  await afterIdleWork()
  return { default: (await import('./MapTable.tsx')).MapTable }
})

export const LazyMapTable = ({ picture }: { picture: MapContent }) => (
  <Suspense>
    <MapTable picture={picture} />
  </Suspense>
)
