import { DESKS, SITTINGS, type Desk, type Person, type Place, type Screen, type Tab } from './browser.ts'

/** Something that a person has typed, or a pass that they have earned. */
export interface Work {
  person: Person
  desk: Desk
  /** The words, or null for a pass. */
  words: string | null
  /** The tab in which it was done, until that tab has said that it is saved. */
  onlyIn: Tab | null
}

interface Sitting {
  isPaused: boolean
  isHandedIn: boolean
  /** A night has passed, which uses up an exam's pause and its time. */
  isOvernight: boolean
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
}

export const isDesk = (place: Place | null): place is Desk => DESKS.some((desk) => desk === place)
export const isSitting = (place: Place | null): boolean => SITTINGS.some((sitting) => sitting === place)

/** The model: what the people have done, and so what the page owes them. It knows nothing of how the page stores it. */
export class Ledger {
  /** What the page has to keep. */
  owed: Work[] = []
  /** All words that were ever typed, with their authors. */
  readonly authors = new Map<string, Person>()
  readonly #accounts = { guest: new Account(), 'Learner One': new Account(), 'Learner Two': new Account() }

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

  /** Returns new words, none of which is a part of others. */
  invent(person: Person, kind: 'typed' | 'sent' | 'secret'): string {
    const words = `${kind}_${this.authors.size}_end`
    this.authors.set(words, person)
    return words
  }

  passNight(): void {
    for (const account of Object.values(this.#accounts)) {
      if (account.review === 'answered') account.review = 'due'
      for (const sitting of account.sittings.values()) sitting.isOvernight = true
    }
  }

  /** Takes note of what a tab has told the person. */
  see(tab: Tab, { place, person, save, lock, hasPassed, clock }: Screen): void {
    if (hasPassed && isDesk(place) && !this.hasPassed(person, place))
      this.owed.push({ person, desk: place, words: null, onlyIn: tab })
    if (save === 'saved' && lock !== 'conflict')
      for (const work of this.owed) if (work.onlyIn === tab && work.desk === place) work.onlyIn = null
    const sitting = place && this.of(person).sittings.get(place)
    if (sitting && clock === 'over') sitting.isHandedIn = true
  }
}
