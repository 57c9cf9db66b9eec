import type { LabEvent } from '../../contract/events.ts'
import { extractTracebacks } from '../grade/cause/printed-tracebacks.ts'
import { ofKind, sliceTrialEvents, type Run } from './trial-runner.ts'

/** What a missing set-up step, a missing setting or a gap in the lab raises. The code is not to blame for these. */
export const OF_THE_SURROUNDINGS =
  /Undefined(Table|Column|Function)|no such (table|column)|(relation|column|database|function|type|role|schema|bucket|queue)\b.* does not exist|NotImplemented|Import|ModuleNotFound|FileNotFound|TemplateNotFound|Permission|Connect|Timeout|gaierror|Credentials|Authentication|api[_ ]key|API[_ ](key|KEY)|not (set|configured)|Improperly|SMTP|Memory|Recursion|\blab\b|sandbox|Faultline/

/**
 * The exception that was printed for a request; '' if none was. Null if the request has met something that the lab
 * lacks, such as a host on the internet. `isRelevant` narrows down the output that counts.
 */
export function findPrintedException(
  run: Run,
  request: number,
  isRelevant: (event: LabEvent) => boolean = () => true,
): string | null {
  const events = sliceTrialEvents(run, request)
  const isCutOff =
    ofKind(events, 'dns').some(({ ok }) => !ok) || ofKind(events, 'net.refused', 'world.missing', 'problem').length > 0
  const exception = extractTracebacks(events.filter(isRelevant))[0]?.exception ?? ''
  return isCutOff || OF_THE_SURROUNDINGS.test(exception) ? null : exception
}
