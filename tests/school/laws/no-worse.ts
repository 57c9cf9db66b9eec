import { expect } from 'vitest'
import type { OwnStanding } from '../../../src/contract/school-learner.ts'
import type { Offer } from '../../../src/contract/school-teach.ts'
import { idOf } from './campus.ts'
import { nameOf, type Gradebook, type Play, type Row } from './play.ts'
import { LEARNERS, type Step, type Who } from './steps.ts'

/**
 * What it means that nothing has got worse. A lesson's points never fall, unless the school withholds them as in doubt.
 * A pass and a certificate are never lost. A total's share never falls, if the two totals can be compared.
 */

/** Totals are rounded to hundredths. */
const ROUNDING = 0.011

const pointsOf = ({ cells }: Row, lesson: string): number | null => cells[lesson]?.points ?? null
const isPending = ({ lessons }: Row, lesson: string): boolean => ['pending', 'doubt'].includes(lessons[lesson]!)

/**
 * A total leaves out a lesson that waits for the grader, a marker or a doubt's end, which says nothing about the grade
 * that it will have. So it is compared only with a total that leaves out the same lesson, or has no points there.
 */
const canCompare = (lower: Row, higher: Row): boolean =>
  Object.keys({ ...lower.lessons, ...higher.lessons }).every((lesson) =>
    isPending(lower, lesson) ? isPending(higher, lesson) : !isPending(higher, lesson) || !pointsOf(lower, lesson),
  )

function expectRowNoWorse(lower: Row, higher: Row, what: string): void {
  const both = `\n${JSON.stringify(lower)}\n${JSON.stringify(higher)}\n`
  for (const lesson of Object.keys(lower.cells).filter((one) => !higher.cells[one]?.doubt))
    expect(pointsOf(higher, lesson) ?? -1, `${what}: the points in ${lesson}${both}`).toBeGreaterThanOrEqual(
      pointsOf(lower, lesson) ?? -1,
    )
  if (lower.outOf === 0 || higher.outOf === 0 || !canCompare(lower, higher)) return
  expect((higher.total + ROUNDING) / higher.outOf, `${what}: the total's share${both}`).toBeGreaterThanOrEqual(
    lower.total / lower.outOf,
  )
}

/** Returns whether anybody has more points. */
export function expectGradesNoWorse(lower: Gradebook, higher: Gradebook, law: string): boolean {
  const rows = LEARNERS.flatMap((who) => (lower[who] ? [[who, lower[who], higher[who]!] as const] : []))
  for (const [who, one, other] of rows) expectRowNoWorse(one, other, `${law}, for ${nameOf(who)}`)
  return rows.some(([, one, other]) =>
    Object.keys(other.cells).some((lesson) => (pointsOf(other, lesson) ?? 0) > (pointsOf(one, lesson) ?? 0)),
  )
}

/** The lessons that a learner has passed, and what stands between them and each certificate. */
interface Passes {
  passed: string[]
  missing: string[]
}

export async function readPasses(play: Play, who: Who): Promise<Passes> {
  if (play.removed.has(who)) return { passed: [], missing: [] }
  const standings = await play.read<OwnStanding[]>(who, `${play.pathOf(who)}/standings`)
  const offers = await play.read<Offer[]>(who, `${play.pathOf(who)}/offers`)
  return {
    passed: standings.filter(({ isPassed }) => isPassed).map(({ lesson }) => lesson),
    missing: offers.flatMap((offer) => offer.missing.map(({ title }) => `${title}, for ${offer.title}`)),
  }
}

export function expectPassesKept(lower: Passes, higher: Passes, law: string): void {
  expect(higher.passed, `${law}: the passes`).toEqual(expect.arrayContaining(lower.passed))
  expect(lower.missing, `${law}: what certificates lack`).toEqual(expect.arrayContaining(higher.missing))
}

/** Takes a step that must make nothing worse. Passes are read only for its own learner, if they have points to lose. */
export async function expectNoWorse(play: Play, { who, lesson }: Step, law: string, act: () => Promise<void>) {
  const before = await play.gradebook()
  const passes = before[who]?.cells[idOf(lesson)]?.points ? await readPasses(play, who) : null
  await act()
  if (passes) expectPassesKept(passes, await readPasses(play, who), law)
  return {
    hasRisen: expectGradesNoWorse(before, await play.gradebook(), law),
    hadPassed: passes?.passed.includes(idOf(lesson)) ?? false,
  }
}
