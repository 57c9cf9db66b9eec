import { bus } from '../../../views/reducers/index.ts'
import { useMoment, useWholeView } from '../../workbench/time/moment.ts'
import { Count, countUpTo } from '../parts/TabCount.tsx'

export default function MessageCount() {
  const moment = useMoment()
  let messages = 0
  for (const { list } of useWholeView(bus, moment).brokers.values()) messages += countUpTo(list, moment)
  return <Count n={messages} />
}
