import { SECOND } from '../../lib/time.ts'
import recorded from './recorded-run.json'

/** A call in the recorded run, at the time (ns) of its outcome. Its `status` is 0 if the connection was refused. */
export interface RecordedCall {
  t: number
  to: string
  status: number
  body?: string
}

const { cut, calls }: { cut: number[]; calls: RecordedCall[] } = recorded

/** As on a lab's map, a link's figures cover this long. */
const WINDOW = 10 * SECOND

export const hasFailed = ({ status }: RecordedCall): boolean => status === 0 || status >= 500

/** What the visitor would have got. */
export const responses = calls.filter(({ to }) => to === 'orders')

export const isCutAt = (now: number): boolean => now >= cut[0]! && now < cut[1]!

/** The latest calls to a service. */
export const listCalls = (to: string, now: number): RecordedCall[] =>
  calls.filter((call) => call.to === to && call.t <= now && call.t > now - WINDOW)
