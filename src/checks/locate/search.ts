import type { Files } from '../../contract/files.ts'
import type { Definition } from '../../contract/location.ts'
import type { Candidate, Candidates } from './candidates.ts'
import type { Budget, Change, Experiments } from './experiments.ts'
import type { Runner } from './runner.ts'

/** How many edits are tried in the definitions whose swap has fixed the checks. */
const EDITS_WITHIN = 60
/** How many edits are tried alone, before one that fixes some of the checks is combined with others. */
const EDITS_ALONE = 70
/** How many further edits are tried, to see whether a change elsewhere does as well. */
const EDITS_ELSEWHERE = 25
/** A swap that does without more of the learner's helpers says little, so it is tried last. */
const MAX_BYPASSED = 2
/** A larger group of swaps is unlikely to stand for so many mistakes. */
const MAX_MISTAKES = 3
/** So many checks tell whether a swap fits the rest of the learner's code. */
const SAMPLE = 3

const alone = (candidates: Candidate[]): Change[] => candidates.map((one) => [one])
export const suspectsOf = ({ target, bypassed }: Candidate): Definition[] => [target, ...bypassed]
const contains = (outer: Definition, inner: Definition): boolean =>
  outer.file === inner.file && outer.from <= inner.from && inner.to <= outer.to

/** What the functions below need to try changes. They decide only the order. */
interface Search {
  runner: Runner
  candidates: Candidates
  experiments: Experiments
  budget: Budget
}

/** Swaps one definition at a time, and then several: for two mistakes, or for definitions that only fit together. */
export async function findSwaps({ runner, candidates, experiments, budget }: Search, models: readonly Files[]) {
  for (const model of models) {
    const swaps = await candidates.swaps((await runner.engines())[0]!, model)
    const byTarget = Map.groupBy(swaps, ({ target }) => `${target.file}:${target.from} ${target.kind}`)
    const firsts = [...byTarget.values()].map(([one]) => one!)
    const isPrecise = ({ bypassed }: Candidate): boolean => bypassed.length <= MAX_BYPASSED
    const fix =
      (await experiments.findFix(alone(swaps.filter(isPrecise)), budget)) ??
      (await experiments.findSmallestGroup(firsts, budget)) ??
      (await experiments.findFix(alone(swaps.filter((one) => !isPrecise(one))), budget))
    if (fix) return { fix, model }
  }
  return undefined
}

/** The likeliest first. An edit that only adds something around one of the suspects may make up for a mistake in it. */
export async function proposeEdits(search: Search, model: Files | undefined, suspects: Definition[]) {
  const { runner, candidates, experiments, budget } = search
  if (experiments.hasSpent(budget)) return []
  const edits = await candidates.edits((await runner.engines())[0]!, model, suspects)
  return edits.map((edit) => {
    const wrapped = suspects.filter(
      (one) => edit.wraps?.includes(one.name.split('.').at(-1)!) && !contains(one, edit.target),
    )
    return { ...edit, bypassed: [...edit.bypassed, ...wrapped] }
  })
}

/** Looks for edits that can take the place of these swaps. */
export async function narrowSwaps({ experiments, budget }: Search, swaps: Change, edits: Candidate[]) {
  let fix = swaps
  for (const swap of (await areIndependent(experiments, swaps)) ? swaps : []) {
    const own = edits.filter(({ target }) => suspectsOf(swap).some((one) => contains(one, target)))
    const others = fix.filter((one) => one !== swap)
    const changes = own.slice(0, EDITS_WITHIN / swaps.length).map((edit) => [...others, edit])
    const found = await experiments.findFix(changes, budget)
    const single = found && (await experiments.findFix([found.slice(-1)], budget))
    if (single) return single
    fix = found ?? fix
  }
  return fix === swaps ? experiments.findFix(alone(edits.slice(0, EDITS_WITHIN)), budget) : fix
}

/** Tries edits in all that the learner has written. */
export async function findEdits({ experiments, budget }: Search, edits: Candidate[]): Promise<Change | undefined> {
  const first = edits.slice(0, EDITS_ALONE)
  return (
    (await experiments.findFix(alone(first), budget)) ??
    (await findPair(experiments, first, budget)) ??
    (await experiments.findFix(alone(edits.slice(EDITS_ALONE)), budget))
  )
}

/** A change in one place can make up for a mistake in another, so the first edit that works need not be the only one. */
export async function findAlternative({ experiments, budget }: Search, [edit, ...others]: Change, edits: Candidate[]) {
  if (others.length > 0) return undefined
  const { target, lines } = edit!
  const isElsewhere = (one: Candidate): boolean =>
    one.target.file !== target.file || one.lines!.from > lines!.to || one.lines!.to < lines!.from
  const later = edits.slice(edits.indexOf(edit!) + 1)
  // What is missing can be added in many places.
  const rivals = later.filter((one) => isElsewhere(one) && one.bypassed.length === 0 && !one.lines!.isAddition)
  return (await experiments.findFix(alone(rivals.slice(0, EDITS_ELSEWHERE)), budget))?.[0]
}

/** With two mistakes, the correction of one fixes some of the checks and breaks none. */
async function findPair(experiments: Experiments, edits: Candidate[], budget: Budget): Promise<Change | undefined> {
  const fixed = (edit: Candidate): number => experiments.countFixed([edit])
  const best = edits.filter(fixed).sort((a, b) => fixed(b) - fixed(a))
  for (const edit of best.slice(0, SAMPLE)) {
    if (experiments.hasSpent(budget) || !(await experiments.isHarmless([edit]))) continue
    await experiments.aimBeyond([edit])
    const pairs = edits.filter((other) => other !== edit).map((other) => [edit, other])
    return experiments.findFix(pairs, budget)
  }
  return undefined
}

/** Whether each of several swaps fits the learner's code by itself, and so corrects a mistake of its own. */
async function areIndependent(experiments: Experiments, swaps: Change): Promise<boolean> {
  if (swaps.length === 1 || swaps.length > MAX_MISTAKES) return false
  for (const swap of swaps) if (!(await experiments.isHarmless([swap], SAMPLE))) return false
  return true
}
