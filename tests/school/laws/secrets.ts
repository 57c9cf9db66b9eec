import { expect } from 'vitest'
import { idOf } from './campus.ts'
import { HOMEWORK, LEARNERS, type Key, type Who } from './steps.ts'

/** What decides who may read a hand-in. Undoing an action takes its fact back. */
export type Fact =
  | { kind: 'work'; marker: string; who: Who; lesson: Key }
  | { kind: 'groups'; section: string; groups: Partial<Record<Who, string | null>>; isForAll: boolean }
  | { kind: 'group work'; section: string; lesson: Key; isSo: boolean }
  | { kind: 'copy'; from: string; to: string }
  | { kind: 'leaving'; who: Who; mayReturn: boolean }

export const PERSONAL_DATA = '/api/account/data'

type Group = { section: string; name: string }

/** Who may read each hand-in. Where the school chooses the lessons of a change of groups, it allows either choice. */
class Readers {
  /** By learner and lesson: the groups that they may be in. */
  readonly #groups = new Map<string, Group[]>()
  /** By section and lesson. */
  readonly #isGroupWork = new Map<string, boolean>()
  /** `keepers` have left with it. `left`: the groups that its sender has left it with. */
  readonly #works = new Map<string, { who: Who; lesson: Key; keepers: Who[]; left: Group[] }>()

  learn(fact: Fact): void {
    if (fact.kind === 'work') this.#works.set(fact.marker, { ...fact, keepers: [], left: [] })
    if (fact.kind === 'group work') this.#isGroupWork.set(`${fact.section} ${fact.lesson}`, fact.isSo)
    if (fact.kind === 'copy')
      for (const lesson of HOMEWORK) this.#isGroupWork.set(`${fact.to} ${lesson}`, this.#isShared(fact.from, lesson))
    if (fact.kind === 'groups') this.#regroup(fact)
    if (fact.kind === 'leaving') this.#leave(fact)
  }

  mayRead(reader: Who, marker: string): boolean {
    const { who, lesson, keepers, left } = this.#works.get(marker)!
    const owners = [...this.#groupsOf(who, lesson), ...left].filter(({ section }) => this.#isShared(section, lesson))
    const isPartner = this.#groupsOf(reader, lesson).some((own) =>
      owners.some(({ section, name }) => section === own.section && name === own.name),
    )
    return reader === who || keepers.includes(reader) || isPartner
  }

  #isShared(section: string, lesson: Key): boolean {
    return this.#isGroupWork.get(`${section} ${lesson}`) ?? lesson === 'b'
  }

  #groupsOf(who: Who, lesson: Key): Group[] {
    return this.#groups.get(`${who} ${lesson}`) ?? []
  }

  #regroup({ section, groups, isForAll }: Fact & { kind: 'groups' }): void {
    for (const lesson of HOMEWORK) {
      const mayStay = !isForAll && [...this.#works.values()].some((work) => work.lesson === lesson)
      for (const who of LEARNERS.filter((one) => one in groups)) {
        const [earlier, name] = [mayStay ? this.#groupsOf(who, lesson) : [], groups[who]]
        this.#groups.set(`${who} ${lesson}`, name ? [...earlier, { section, name }] : earlier)
      }
    }
  }

  #leave({ who, mayReturn }: Fact & { kind: 'leaving' }): void {
    for (const [marker, work] of this.#works) {
      if (this.mayRead(who, marker)) work.keepers.push(who)
      if (work.who === who) work.left.push(...this.#groupsOf(who, work.lesson))
    }
    if (!mayReturn) for (const lesson of HOMEWORK) this.#groups.delete(`${who} ${lesson}`)
  }
}

/** [SC162] Each hand-in has a marker in its files, which its marks repeat in their comments. Its id counts as one too. */
export class Secrets {
  facts: Fact[] = []
  /** By marker. */
  readonly ids = new Map<string, string[]>()
  /** Whether anybody has read a marker of somebody else's, as partners may. */
  hasShared = false

  addWork(text: string, id: string, who: Who, lesson: Key): void {
    const marker = findMarker(text)
    if (!this.ids.has(marker)) this.facts.push({ kind: 'work', marker, who, lesson })
    this.ids.set(marker, [...(this.ids.get(marker) ?? []), id])
  }

  /** The ids of the lessons for which somebody has handed in. */
  get lessons(): string[] {
    return [...new Set(this.facts.flatMap((fact) => (fact.kind === 'work' ? idOf(fact.lesson) : [])))]
  }

  listHiddenFrom(who: Who): string[] {
    const readers = new Readers()
    for (const fact of this.facts) readers.learn(fact)
    return [...this.ids.keys()].filter((marker) => !readers.mayRead(who, marker))
  }

  expectOnlyTheirs(who: Who, text: string, where: string): void {
    // Their personal data records which grade they saw last, by the id of work that was theirs to read at the time.
    const signsOf = (marker: string): string[] => [marker, ...(where === PERSONAL_DATA ? [] : this.ids.get(marker)!)]
    const isIn = (marker: string): boolean => signsOf(marker).some((sign) => text.includes(sign))
    const found = this.listHiddenFrom(who).filter(isIn)
    expect(found, `[SC162] the work of others that Learner ${who} gets from ${where}`).toEqual([])
    this.hasShared ||= this.facts.some((fact) => fact.kind === 'work' && fact.who !== who && isIn(fact.marker))
  }
}

export const markerOf = (step: number): string => `<work of step ${step}>`
export const findMarker = (text: string): string => /<work of step \d+>/.exec(text)![0]
