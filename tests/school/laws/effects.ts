import { isDeepStrictEqual } from 'node:util'
import { expect } from 'vitest'
import type { Effect, LessonResult } from '../../../src/contract/school-actions.ts'
import type { OwnStanding } from '../../../src/contract/school-learner.ts'
import type { Total } from '../../../src/contract/scheme.ts'
import { nameOf, type Play } from './play.ts'
import type { Who } from './steps.ts'

/** [SC161] An action's response, which is also its preview, lists exactly the changes that follow. */

/** Texts by class, learner and what they are about. Where there is nothing, it has no entry. */
type Figures = Map<string, string>

const totalText = ({ total, outOf }: Total): string => `${total} of ${outOf}`
const gradeText = ({ points, pointsMax, isExcused }: Omit<LessonResult, 'isPassed' | 'isHeld'>): string | undefined =>
  isExcused ? 'excused' : points === null ? undefined : `${points} of ${pointsMax}`

/** Every total and grade in the gradebooks. */
export async function readFigures(play: Play): Promise<Figures> {
  const [book, figures] = [await play.gradebook(), new Map<string, string>()]
  for (const who of play.members) {
    const [row, whose] = [book[who]!, `${play.homes[who]} ${nameOf(who)}`]
    figures.set(`${whose} total`, totalText(row))
    for (const [lesson, cell] of Object.entries(row.cells))
      if (gradeText(cell)) figures.set(`${whose} ${lesson}`, gradeText(cell)!)
  }
  return figures
}

type Change = [what: string, before: string | undefined, after: string | undefined]
const realOnes = (changes: Change[]): Change[] => changes.filter(([, before, after]) => before !== after).sort()

export function expectEffect({ learners }: Effect, before: Figures, after: Figures): void {
  const listed = learners.flatMap(({ classId, learner, total, lessons }): Change[] => [
    [
      `${classId} ${learner.name} total`,
      total.before ? totalText(total.before) : undefined,
      total.after ? totalText(total.after) : undefined,
    ],
    ...lessons.map((one): Change => [
      `${classId} ${learner.name} ${one.lesson}`,
      one.before ? gradeText(one.before) : undefined,
      one.after ? gradeText(one.after) : undefined,
    ]),
  ])
  const all = [...new Set([...before.keys(), ...after.keys()])]
  const happened = all.map((what): Change => [what, before.get(what), after.get(what)])
  expect(realOnes(listed), '[SC161] the changes that an action lists').toEqual(realOnes(happened))
  const isSame = (one: { before: unknown; after: unknown }): boolean => isDeepStrictEqual(one.before, one.after)
  const needless = learners.filter(({ total, lessons }) => (lessons.length > 0 ? lessons.some(isSame) : isSame(total)))
  expect(needless, '[SC161] what an action lists although it stays the same').toEqual([])
}

/** The gradebook shows neither passes nor what is held back, so these are compared with one learner's page. */
export function expectEffectOnPage(
  { learners }: Effect,
  who: Who,
  before: readonly OwnStanding[],
  after: readonly OwnStanding[],
): void {
  const listed = learners.filter(({ learner }) => learner.name === nameOf(who)).flatMap(({ lessons }) => lessons)
  const seen = (own: Partial<OwnStanding> | LessonResult | null | undefined) =>
    !own || own.isHeld ? [null, false] : [own.points, own.isPassed]
  for (const lesson of new Set([...before, ...after].map((own) => own.lesson))) {
    const [was, is] = [before, after].map((page) => seen(page.find((own) => own.lesson === lesson)))
    const change = listed.find((one) => one.lesson === lesson)
    expect(
      change ? [seen(change.before), seen(change.after)] : [was, was],
      `[SC161] what an action says of the points and the pass that ${nameOf(who)} sees in ${lesson}`,
    ).toEqual([was, is])
  }
}
