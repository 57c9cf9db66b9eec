import { logs } from '../../../views/reducers/index.ts'
import { useMoment, useWholeView } from '../../workbench/time/moment.ts'
import { Count, countUpTo } from '../parts/TabCount.tsx'

export default function EntryCount() {
  const moment = useMoment()
  return <Count n={countUpTo(useWholeView(logs, moment).entries, moment)} />
}
