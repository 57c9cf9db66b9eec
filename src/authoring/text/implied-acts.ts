import { listStepChecks } from '../../contract/check-names.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { Act, Cue } from '../../contract/lesson-script.ts'
import { calledBy, isCall } from '../../views/reducers/step-conditions.ts'

const actsOf = (cue: Cue): Act[] => (cue.is === 'action' ? cue.acts : [])

/**
 * [D60] An exercise that states only a goal has no link to follow, so the learner sends the requests that it waits
 * for. If nothing else says where the code is written, the last such exercise asks for the whole solution.
 */
export function addImpliedActs(
  { steps = [], requests }: Pick<Lesson, 'steps' | 'requests'>,
  script: readonly Cue[],
): Cue[] {
  const implied = new Map<Cue, Act[]>()
  let hasActs = false
  for (const cue of script) {
    hasActs = cue.is !== 'step' && (hasActs || actsOf(cue).length > 0)
    if (cue.is !== 'end of step' || hasActs) continue
    const awaited = steps[cue.step]!.when.flatMap((one) =>
      one.on === 'call' && one.to.path !== undefined
        ? (requests.find((saved) => isCall(one.to, calledBy(saved))) ?? [])
        : [],
    )
    if (awaited.length > 0)
      implied.set(
        cue,
        awaited.map((request) => ({ do: 'send', request })),
      )
  }
  const saysWhere =
    steps.some((step) => step.change || listStepChecks(step).length > 0 || step.when.some(({ on }) => on === 'file')) ||
    script.flatMap(actsOf).some((act) => act.do === 'solve' || act.do === 'edit')
  if (!saysWhere) [...implied.values()].at(-1)?.unshift({ do: 'solve' })
  return script.flatMap((cue) => {
    const acts = implied.get(cue)
    return acts ? [{ is: 'action', line: cue.line, acts }, cue] : [cue]
  })
}
