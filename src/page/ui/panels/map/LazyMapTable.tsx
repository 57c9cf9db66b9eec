import { lazy, Suspense } from 'react'
import { afterIdleWork } from '../../common/idle.ts'
import type { MapContent } from './map-content.ts'

/** [U18] The table repeats what the map's buttons say, so it waits for the editor, and may fail to load. */
const MapTable = lazy(() =>
  afterIdleWork()
    .then(() => import('./MapTable.tsx'))
    .then(({ MapTable: Table }) => ({ default: (props: { picture: MapContent }) => <Table {...props} /> }))
    .catch(() => ({ default: () => <></> })),
)

export const LazyMapTable = ({ picture }: { picture: MapContent }) => (
  <Suspense>
    <MapTable picture={picture} />
  </Suspense>
)
