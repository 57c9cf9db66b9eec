import { DESKS, type Desk, type Person, type Place, type Screen, type Tab } from './browser.ts'

/** Something that a person has typed, or a pass that they have earned. */
export interface Work {
  person: Person
  desk: Desk
  /** The words, or null for a pass. */
  words: string | null
  /** The tab in which it was done, until that tab has said that it is saved. */
  onlyIn: Tab | null
}

export interface Sitting {
  isPaused: boolean
  isHandedIn: boolean
  /** A night has passed, which uses up an exam's pause and its time. */
  isOvernight: boolean
  /** The page has said that it could not store what was done with it. */
  isInDoubt: boolean
}

/** What one person has done. */
class Account {
  /** The lessons whose solution they have agreed to see. */
  readonly aided = new Set<Place>()
  /** The lessons for which they have written a right solution. */
  readonly solved = new Set<Place>()
  readonly sittings = new Map<Place, Sitting>()
  answers = 0
  /** `due`: a night has passed since their last answer, which was wrong. */
  review: 'none' | 'answered' | 'due' = 'none'
  /** They have erased their work, and have not signed in since. */
  isErased = false
  /** A night has passed since they signed in, which ends a session on a shared computer. */
  mayBeExpired = false
}

export const isDesk = (place: Place | null): place is Desk => DESKS.some((desk) => desk === place)

/** The model: what the people have done, and so what the page owes them. It knows nothing of how the page stores it. */
export class Ledger {
  /** What the page has to keep. */
  owed: Work[] = []
  /** All words that were ever typed, with their authors. */
  readonly authors = new Map<string, Person>()
  readonly #accounts = { guest: new Account(), 'Learner One': new Account(), 'Learner Two': new Account() }

  /** Other things that a tab has not yet called saved, each with what follows if it is lost. */
  #pending: { tab: Tab; lose(): void }[] = []

  of(person: Person): Account {
    return this.#accounts[person]
  }

  wordsAt(person: Person, desk: Place | null): Work[] {
    return this.owed.filter((work) => work.person === person && work.desk === desk && work.words !== null)
  }

  hasPassed(person: Person, desk: Desk): boolean {
    return this.owed.some((work) => work.person === person && work.desk === desk && work.words === null)
  }

  /** Lets the page off work that the person has given up, or that it has said it cannot keep. */
  forgive(isLost: (work: Work) => boolean): void {
    this.owed = this.owed.filter((work) => !isLost(work))
  }

  notePending(tab: Tab, lose: () => void): void {
    this.#pending.push({ tab, lose })
  }

  /** Whoever leaves a page that says it cannot store their work has been told that they lose it. */
  forgiveUnsaved(tab: Tab): void {
    this.forgive(({ onlyIn }) => onlyIn === tab)
    for (const pending of this.#pending) if (pending.tab === tab) pending.lose()
  }

  /** Returns new words, none of which is a part of others. */
  invent(person: Person, kind: 'typed' | 'sent' | 'secret'): string {
    const words = `${kind}_${this.authors.size}_end`
    this.authors.set(words, person)
    return words
  }

  passNight(): void {
    for (const account of Object.values(this.#accounts)) {
      account.mayBeExpired = true
      if (account.review === 'answered') account.review = 'due'
      for (const sitting of account.sittings.values()) sitting.isOvernight = true
    }
  }

  /** Takes note of what a tab has told the person. */
  see(tab: Tab, { place, person, text, save, lock, hasPassed, clock }: Screen, isAtRest: boolean): void {
    if (hasPassed && isDesk(place) && !this.hasPassed(person, place))
      this.owed.push({ person, desk: place, words: null, onlyIn: tab })
    // A tab that takes over also takes what the other could not store.
    for (const work of this.wordsAt(person, place))
      if (work.onlyIn !== null && lock === 'editing' && text?.includes(work.words!)) work.onlyIn = tab
    if (save === 'saved' && lock === 'editing')
      for (const work of this.owed) if (work.onlyIn === tab && work.desk === place && isAtRest) work.onlyIn = null
    if (save === 'saved' && isAtRest) this.#pending = this.#pending.filter((pending) => pending.tab !== tab)
    const sitting = place && this.of(person).sittings.get(place)
    if (sitting && clock === 'over') sitting.isHandedIn = true
  }
}
