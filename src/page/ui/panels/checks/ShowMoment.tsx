import { Clock } from 'lucide-react'
import type { CheckResult } from '../../../../contract/grade.ts'
import { clockText } from '../../../../views/reducers/index.ts'
import { logKey, useChecks, useLessonStores } from '../../../stores/index.ts'
import { Button } from '../../design/index.ts'
import { DebugButton } from '../parts/DebugButton.tsx'

/** The moment of a failure: the request that it is about, or else the most telling event. Null without its log. */
function useMoment(result: CheckResult): { at: number; seq: number; show(this: void): void } | null {
  const { ui } = useLessonStores()
  const log = useChecks((state) => state.logs.get(logKey(result.id, result.seed)))
  if (log === undefined) return null
  const {
    id,
    seed,
    hidden,
    events: [first],
  } = result
  const event = first === undefined ? undefined : log[first]
  const at = event?.t ?? result.at
  const panel = result.request === undefined ? 'events' : 'requests'
  const title = hidden ? 'Hidden check' : result.title
  return {
    at,
    seq: event?.seq ?? log.length - 1,
    show: () => ui.getState().showCheck({ id, seed, title }, at, event?.seq, panel),
  }
}

/** [U30] Shows the check's run in the panels. */
export function ShowMoment({ result }: { result: CheckResult }) {
  const moment = useMoment(result)
  return (
    moment && (
      <Button size="sm" icon={<Clock aria-hidden />} onPress={moment.show}>
        Show the moment, {clockText(moment.at)}
      </Button>
    )
  )
}

export function DebugFailure({ result }: { result: CheckResult }) {
  const moment = useMoment(result)
  return moment && <DebugButton seq={moment.seq} {...result.cause?.debug} before={moment.show} />
}
