import { Badge } from '../../design/Badge.tsx'
import { useIsOnline, useOverview } from './use-downloads.ts'

/** [K25] Says whether a part works offline. It says that one does not only if that matters to the learner. */
export default function OfflineMark({ part }: { part: string }) {
  const overview = useOverview()
  const isOnline = useIsOnline()
  if (overview === null) return null
  const state = overview === 'unknown' ? null : overview.of([part])
  if (state?.isAvailable) return <Badge meaning="healthy">Available offline</Badge>
  if (state?.wasDownloaded) return <Badge meaning="degraded">Download is out of date</Badge>
  return isOnline ? null : <Badge meaning="degraded">Not downloaded</Badge>
}
