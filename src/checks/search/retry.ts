import type { Finding, SwarmNews } from '../../contract/swarm.ts'
import { nameCause } from '../scenario/violation.ts'
import { Reproducer, type Subject } from './reproducer.ts'

/**
 * Repeats a finding on the present code. The shortest run only just fails, so a small change of timing may hide the
 * failure there. It counts as gone only if the run with all the faults that were drawn does not show it either.
 */
export async function retrySeed(finding: Finding, subject: Subject): Promise<SwarmNews> {
  const reproducer = new Reproducer(subject, finding)
  const broken = await reproducer.attempt(finding.trial)
  // What fails even without faults is a finding of its own, unless it keeps the lab from running at all.
  const anyway = new Set((await subject.swarm.withoutFaults(finding.seed)).broken.map(nameCause))
  const same = reproducer.findSame(broken)
  const violation = same ?? broken.find((one) => one.rule === 'stopped' || !anyway.has(nameCause(one)))
  const outcome: SwarmNews = violation
    ? { kind: 'failed-again', finding: await reproducer.explain(violation, finding.trial) }
    : { kind: 'passed', recording: reproducer.recordPass(finding) }
  const inWhole = same ? undefined : reproducer.findSame(await reproducer.attempt(reproducer.whole))
  const again = inWhole && (await reproducer.shrink(inWhole))
  return again ? { kind: 'failed-again', finding: again } : outcome
}
