import lock from '../../../../../python/requirements.lock?raw'
import type { LabEvent } from '../../../../contract/events.ts'
import { computeFilesDigest } from '../../../../contract/link-encoding.ts'
import { Log } from '../../../../kernel/log.ts'

export { computeFilesDigest, readLink, writeLink } from '../../../../contract/link-encoding.ts'

export const sandbox = computeFilesDigest({ lock })

/** The number of events to hash before the page may do other work; they take some milliseconds. */
const AT_ONCE = 500

/** Returns the kernel's hash of a log's first `count` events, without blocking the page. */
export async function hashLog(events: readonly LabEvent[], count: number): Promise<string> {
  const log = new Log()
  for (let from = 0; from < count; from += AT_ONCE) {
    for (const event of events.slice(from, Math.min(count, from + AT_ONCE))) log.append(event)
    log.hash()
    await new Promise((resolve) => {
      setTimeout(resolve, 0)
    })
  }
  return log.hash()
}
