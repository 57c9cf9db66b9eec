import { Clock } from 'lucide-react'
import type { CheckResult } from '../../../contract/grade.ts'
import { clockText } from '../../../views/reducers/index.ts'
import { logKey, useChecks, useLessonStores } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'
import { DebugButton } from '../../panels/parts/DebugButton.tsx'
import type { Help } from '../help/use-help.ts'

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

/** [DB10] Unless the failure's cause knows better, it opens at the line that help has named, if that line has run. */
export function DebugFailure({ result, help }: { result: CheckResult; help: Help }) {
  const moment = useMoment(result)
  const { locating, request } = useChecks((checks) => checks)
  if (!moment) return null
  const { target, lines } = (help.search === 'line' && locating?.location?.places[0]) || {}
  const service = request?.run.lab.services.find(({ context }) => target?.file.startsWith(`${context}/`))
  const at = service && lines && { process: service.name, file: target!.file, line: lines.from, t: moment.at }
  return <DebugButton {...(result.cause?.debug ?? { seq: moment.seq, ...(at && { at }) })} show={moment.show} />
}
