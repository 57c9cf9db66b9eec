import { Suspense } from 'react'
import { afterIdleWork } from '../../common/idle.ts'
import { lazyOptional } from '../../common/lazy-optional.ts'
import type { MapContent } from './map-content.ts'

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
