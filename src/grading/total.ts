import type { LessonScheme, PlaceInTotal, Total } from '../contract/scheme.ts'
import { roundPoints } from './best-attempt.ts'

/** One learner's grade in one lesson, as far as their total depends on it. */
export interface TotalPart extends Pick<LessonScheme, 'weight' | 'counts'> {
  points: number | null
  pointsMax: number
  isExcused: boolean
  /** The learner's deadline has passed or, if there is none, the lesson has opened. */
  isDue: boolean
  /** It counts only if that raises the learner's share. */
  isOptional?: boolean
  isHeld?: boolean
  isPending?: boolean
  isInDoubt?: boolean
}

function placeOf(part: TotalPart): PlaceInTotal {
  if (part.counts === 'practice') return 'practice'
  if (part.isExcused) return 'excused'
  if (!part.isDue) return 'not-due'
  if (part.isHeld) return 'held'
  if (part.isInDoubt) return 'doubt'
  if (part.isPending) return 'pending'
  if (part.points === null && (part.isOptional || part.counts === 'bonus')) return 'not-done'
  return part.counts === 'bonus' ? 'bonus' : 'counted'
}

const earnedOf = ({ points, weight }: TotalPart): number => (points ?? 0) * weight
const worthOf = ({ pointsMax, weight }: TotalPart): number => pointsMax * weight

/**
 * Returns the grades whose omission leaves the best share. With unequal weights, those need not be the lowest, and
 * dropping the lowest would let a better grade lower the total (Kane and Kane, "Dropping Lowest Grades", 2006).
 * `all`: the sum with none left out.
 */
function chooseOmitted(counted: readonly TotalPart[], dropLowest: number, all: Total): Set<TotalPart> {
  const graded = counted.filter((part) => worthOf(part) > 0)
  const optional = graded.filter(({ isOptional }) => isOptional)
  const droppable = graded.filter(({ isOptional, counts }) => !isOptional && counts === 'normal')
  // One always stays. Otherwise, early in the term, nothing or only the exam would count.
  const dropped = Math.max(0, Math.min(dropLowest, droppable.length - 1))
  const spared = optional.length === graded.length ? 1 : 0
  const shareWithout = (omitted: readonly TotalPart[]): number =>
    omitted.reduce((sum, part) => sum - earnedOf(part), all.total) /
    omitted.reduce((sum, part) => sum - worthOf(part), all.outOf)

  const lowest = (a: TotalPart, b: TotalPart): number =>
    earnedOf(a) / worthOf(a) - earnedOf(b) / worthOf(b) || worthOf(b) - worthOf(a)
  let omitted = droppable.sort(lowest).slice(0, dropped)
  // Each round leaves out what falls furthest short of the share so far, until the share rises no more.
  for (let share = shareWithout(omitted); ; share = shareWithout(omitted)) {
    const surplus = (part: TotalPart): number => earnedOf(part) - share * worthOf(part)
    const worstFirst = (parts: readonly TotalPart[]): TotalPart[] => parts.toSorted((a, b) => surplus(a) - surplus(b))
    const next = [
      ...worstFirst(droppable).slice(0, dropped),
      ...worstFirst(optional).filter((part, i) => surplus(part) < -1e-9 && i < optional.length - spared),
    ]
    if (!(shareWithout(next) > share + 1e-12)) return new Set(omitted)
    omitted = next
  }
}

function addUp(parts: readonly TotalPart[], places: readonly PlaceInTotal[]): Total {
  let [total, outOf] = [0, 0]
  for (const [i, part] of parts.entries()) {
    if (places[i] === 'counted' || places[i] === 'bonus') total += earnedOf(part)
    if (places[i] === 'counted') outOf += worthOf(part)
  }
  return { total, outOf }
}

/**
 * [SC110] The one place that adds up grades. A lesson counts for everybody once it is due, and missing work is then 0.
 * `places` is in the order of `parts`.
 */
export function computeTotal(parts: readonly TotalPart[], dropLowest: number): Total & { places: PlaceInTotal[] } {
  const places = parts.map(placeOf)
  if (dropLowest > 0 || parts.some(({ isOptional }) => isOptional)) {
    const counted = parts.filter((_, i) => places[i] === 'counted')
    const omitted = chooseOmitted(counted, dropLowest, addUp(parts, places))
    for (const [i, part] of parts.entries()) if (omitted.has(part)) places[i] = 'dropped'
  }
  const { total, outOf } = addUp(parts, places)
  return { total: roundPoints(total), outOf: roundPoints(outOf), places }
}
