import { rescalePoints, roundPoints } from '../../grading/best-attempt.ts'
import type { GroupLookup } from '../../grading/groups.ts'
import type { DecisionLookup } from '../../grading/instructor-decisions.ts'
import { formatTruncatedList } from '../../grading/intake/unused-inputs.ts'
import { byLearner, type LearnerResults } from '../../grading/report/report.ts'
import type { Results } from '../../grading/results.ts'
import type { Learner } from '../../grading/roster/match-uploads.ts'
import { computeTotal, type TotalPart } from '../../grading/total.ts'
import type { ClassRules, DownloadedCell, DownloadedLesson } from './format.ts'

type Cells = Readonly<Record<string, DownloadedCell>>

const isBegun = ({ works, part }: DownloadedCell): boolean => works.length > 0 || part.points !== null

/** [GR17] A school's rules, decisions and groups, in place of those of grading.yaml. */
export class DownloadedRules implements DecisionLookup, GroupLookup {
  readonly byHand = 'as an override in the school'
  readonly #class: ClassRules
  readonly #cells: ReadonlyMap<Learner, Cells>
  readonly #byName: ReadonlyMap<string, Learner>
  /** Those who share their first hand-in in a lesson, by its id. */
  readonly #holders: ReadonlyMap<string | undefined, Learner[]>

  constructor(ofClass: ClassRules, cells: ReadonlyMap<Learner, Cells>) {
    this.#class = ofClass
    this.#cells = cells
    this.#byName = new Map([...cells.keys()].map((learner) => [learner.name, learner]))
    const firsts = [...cells].flatMap(([learner, own]) =>
      Object.values(own).flatMap(({ works: [first] }) => (first ? [{ learner, id: first.id }] : [])),
    )
    this.#holders = new Map(
      [...Map.groupBy(firsts, ({ id }) => id)].map(([id, same]) => [id, same.map((one) => one.learner)]),
    )
  }

  cellOf(learner: Learner, lesson: string): DownloadedCell {
    return this.#cells.get(learner)![lesson] ?? this.#class.lessons.find(({ id }) => id === lesson)!.usual
  }

  listBegunLessons(): DownloadedLesson[] {
    const all = [...this.#cells.values()]
    return this.#class.lessons.filter(({ id }) => all.some((own) => own[id] && isBegun(own[id])))
  }

  /** The school has matched the names already. */
  unmatched(): string[] {
    return []
  }

  isSettled(learner: Learner, lesson: string): boolean {
    const { override, isExcused } = this.cellOf(learner, lesson).terms
    return override !== null || isExcused
  }

  termsOf(learner: Learner, lesson: string, checksMax: number): ReturnType<DecisionLookup['termsOf']> {
    const { terms, comment } = this.cellOf(learner, lesson)
    const [then, now] = [terms.checksMax, checksMax].map((most) => roundPoints(most + terms.marksMax))
    return {
      ...{ ...terms, checksMax, attempts: terms.attempts ?? Infinity },
      override: terms.override === null ? null : rescalePoints(terms.override, then!, now!),
      ...(comment !== '' && { comment }),
    }
  }

  of(learner: string, lesson: string): ReturnType<GroupLookup['of']> {
    const name = this.cellOf(this.#byName.get(learner)!, lesson).works[0]?.id
    const members = this.#holders.get(name) ?? []
    return members.length > 1 ? { name: name!, members } : undefined
  }

  /** Each member has the group's work among their own. */
  partnersOf(): Learner[] {
    return []
  }

  /** `isWhole`: every lesson was asked for. Also says where the results differ from the school's. */
  addTotals(results: Results, isWhole: boolean): Results {
    const [differing, held] = [[] as string[], new Set<string>()]
    const totals = byLearner(results).map((own) => {
      const parts = this.#class.lessons.map(({ id, title }) => {
        const { part, terms } = this.cellOf(this.#byName.get(own.name)!, id)
        const graded = results.lessons.find((one) => one.id === id)
        if (graded === undefined) return part
        const next = withResult(part, roundPoints(graded.pointsMax + terms.marksMax), own, id)
        if (next.points !== part.points && !part.isPending) differing.push(`${own.name} in ${title}`)
        if (next.points !== null && part.isHeld) held.add(title)
        return next
      })
      const { places, ...total } = computeTotal(parts, this.#class.dropLowest)
      const lessons = Object.fromEntries(this.#class.lessons.map(({ id }, i) => [id, places[i]!]))
      return { learner: own.name, ...total, lessons }
    })
    const notes = [
      differing.length > 0 &&
        `These grades differ from the school’s, perhaps because the checks have changed: ${formatTruncatedList(differing, 10)}.`,
      held.size > 0 &&
        `The school holds back results of ${formatTruncatedList([...held])}, and excludes them from its totals. The feedback here reveals them.`,
    ].filter((note) => note !== false)
    const lessons = results.lessons.map((lesson) => {
      const { terms, part } = this.#class.lessons.find(({ id }) => id === lesson.id)!.usual
      return { ...lesson, pointsMax: roundPoints(lesson.pointsMax + terms.marksMax), weight: part.weight }
    })
    return { ...results, lessons, ...(isWhole && { totals }), notes: [...results.notes, ...notes] }
  }
}

function withResult(part: TotalPart, pointsMax: number, own: LearnerResults, id: string): TotalPart {
  const isIt = ({ lesson }: { lesson: string }): boolean => lesson === id
  const standing = own.standings.find(isIt)
  // A sitting of an earlier edition may have another maximum.
  const points = standing ? rescalePoints(standing.points, standing.pointsMax, pointsMax) : null
  const isOpen = !standing && own.ungraded.some(isIt)
  const isPending = isOpen && part.isPending === true
  return { ...part, points, pointsMax, isPending, isInDoubt: isOpen && !isPending }
}
