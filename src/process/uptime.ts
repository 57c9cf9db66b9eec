import type { ProcessSpec } from '../contract/process.ts'
import { listSources } from './program-sources.ts'

const READS_CLOCK = /\b(monotonic|perf_counter|clock_gettime|default_timer)|loop(\(\))?\.time\b/
const HOUR = 3600

/**
 * [T7] The seconds that the monotonic clock shows at virtual time 0: from an hour to a day. Only the project's own code
 * compares one machine's readings with another's, so other programs get 0, and their steps can be reused on any seed.
 */
export function drawUptime(spec: ProcessSpec): number {
  if (!spec.differs || !listSources(spec).some(([, text]) => READS_CLOCK.test(text))) return 0
  return HOUR + ((spec.entropy[0] >>> 0) % (23 * HOUR))
}
