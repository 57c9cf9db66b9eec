import type { Demonstration, RecordedCall } from '../../contract/course-front.ts'
import { SECOND } from '../../lib/time.ts'

/** As on a lab's map, a link's figures cover this long. */
const WINDOW = 10 * SECOND

export const hasFailed = ({ status }: RecordedCall): boolean => status === 0 || status >= 500

/** What the visitor would have got. */
export const listResponses = ({ calls, services }: Demonstration): RecordedCall[] =>
  calls.filter(({ to }) => to === services[0])

/** The word for the fault on the link to a service; undefined while it has none. */
export const nameFaultAt = ({ fault }: Demonstration, to: string, now: number): string | undefined =>
  fault?.to === to && now >= fault.from && now < fault.until ? fault.word : undefined

/** The latest calls to a service. */
export const listCalls = ({ calls }: Demonstration, to: string, now: number): RecordedCall[] =>
  calls.filter((call) => call.to === to && call.t <= now && call.t > now - WINDOW)
