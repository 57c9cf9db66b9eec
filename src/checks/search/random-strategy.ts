import { listKinds } from '../scenario/schedule.ts'
import type { SeedRun } from './swarm.ts'
import { nameCause, type Violation } from '../scenario/violation.ts'
import { aimCrash } from './aim-crash.ts'
import type { Failure, Outcome, Strategy } from './driver.ts'
import { Reproducer, type Subject } from './reproducer.ts'

/** Gets each run right after it has ended. `isDrawn`: it has the seed's own faults, not its aimed crash. */
export type RunListener = (run: SeedRun, isDrawn: boolean) => Promise<void>

/**
 * [E1] Runs the faults that each seed draws, and then their first crash alone, aimed at a request. A lab that does not
 * start or stops by itself ends the search, unless a listener wants the run of every seed.
 */
export function injectRandomFaults(subject: Subject, seeds: Iterable<number>, onRun?: RunListener): Strategy {
  const { swarm } = subject
  return async function* () {
    for (const seed of seeds) {
      const { baseline, broken, outcomes } = await judgeBaseline(subject, seed)
      yield* outcomes
      if (baseline === null && !onRun) return
      const drawn = await swarm.run(seed)
      await onRun?.(drawn, true)
      if (baseline === null) continue
      yield judge(subject, drawn, broken)
      const crash = aimCrash(seed, drawn.injected, baseline)
      if (crash === null) continue
      const aimed = await swarm.runWith(seed, crash)
      await onRun?.(aimed, false)
      yield judge(subject, aimed, broken)
    }
  }
}

/** What fails without any fault. `baseline` is that run, or null if the lab does not start or stops by itself. */
export async function judgeBaseline(subject: Subject, seed: number) {
  const { baseline, broken } = await subject.swarm.withoutFaults(seed)
  const outcomes = broken.map((violation): Outcome => {
    const cause = nameCause(violation)
    return { failure: { cause, shrink: () => new Reproducer(subject, { seed, drawn: [], cause }).shrink(violation) } }
  })
  return { baseline: broken.some(({ rule }) => rule === 'stopped') ? null : baseline, broken, outcomes }
}

/** Blames a run's faults for its first violation that the baseline lacks. */
function judge(subject: Subject, run: SeedRun, ofBaseline: Violation[]): Outcome {
  const usual = new Set(ofBaseline.map(nameCause))
  const violation = run.broken.find((one) => !usual.has(nameCause(one)))
  const trial = { seed: run.seed, faults: listKinds(run.injected) }
  return { trial, failure: violation ? blame(subject, run, violation) : null }
}

function blame(subject: Subject, { seed, injected }: SeedRun, violation: Violation): Failure {
  const cause = nameCause(violation)
  const reproducer = new Reproducer(subject, { seed, drawn: injected, cause })
  return {
    cause,
    draft: () => reproducer.describe(violation, reproducer.whole),
    shrink: () => reproducer.shrink(violation),
  }
}
