import { DESKS, Missed, PEOPLE, type Browser, type Button, type Person, type Screen, type Tab } from './browser.ts'
import { findLeak, LAWS, unfinishedIsListed } from './laws.ts'
import { isDesk, Ledger, type Work } from './ledger.ts'
import type { Situation, Step } from './steps.ts'

export class Violation extends Error {}

interface OpenTab {
  tab: Tab
  /** What it showed when it was last in front. */
  screen: Screen
  /** The requests of its run, in order. */
  sent: { words: string; token: string }[]
  isRewound: boolean
}

/** A person's time in one browser: takes each step, enters it in the ledger, and checks the laws. */
export class Visit {
  readonly #browser: Browser
  readonly #ledger = new Ledger()
  /** The one in front comes first. */
  readonly #tabs: OpenTab[] = []
  #isOffline = false
  #isFull = false
  #isBusy = false
  /** Who has asked to erase their work. The page then either does that, or asks first. */
  #erasing: { person: Person; isWarned: boolean } | null = null

  constructor(browser: Browser) {
    this.#browser = browser
  }

  get situation(): Situation {
    const [{ screen }, ...others] = this.#tabs as [OpenTab, ...OpenTab[]]
    const troubles = { isOffline: this.#isOffline, isFull: this.#isFull, isBusy: this.#isBusy }
    return { browser: this.#browser, screen, others: others.map((one) => one.screen.place), ...troubles }
  }

  /** Rejects with a Violation if a law is broken afterwards. */
  async take(step: Step): Promise<void> {
    // Nobody walks away from a shared computer before it has signed them out.
    const isHasty = step.isHasty && this.#front.screen.place !== 'account'
    await this.#act(step).catch((error: unknown) => {
      if (!(error instanceof Missed)) throw error
    })
    this.#isBusy = isHasty === true
    if (!isHasty) await this.#browser.rest()
    const [browser, ledger, front] = [this.#browser, this.#ledger, this.#front]
    const screen = (front.screen = await front.tab.look())
    if (!screen.isLabUp) Object.assign(front, { sent: [], isRewound: false })
    if (this.#erasing !== null && screen.person !== this.#erasing.person) this.#noteErasing(this.#erasing)
    this.#erasing = null
    const stored = await browser.stored()
    const state = { isAtRest: !isHasty, isHealthy: !this.#isOffline && !this.#isFull }
    const evidence = { browser, ledger, screen, stored, dump: JSON.stringify(stored), ...state }
    for (let left = browser.patience ?? 0; left > 0 && unfinishedIsListed(evidence); left--) {
      await browser.rest()
      screen.unfinished = (await front.tab.look()).unfinished
    }
    for (const law of LAWS) {
      const broken = law(evidence)
      if (broken) throw new Violation(broken)
    }
    ledger.see(front.tab, screen, !isHasty)
  }

  /** Mends everything, restarts the browser, and has each person look for all their work. */
  async audit(): Promise<void> {
    if (this.#isOffline) await this.take({ do: 'suffer', trouble: 'go online' })
    if (this.#isFull) await this.take({ do: 'suffer', trouble: 'free the storage' })
    for (let left = this.#tabs.length; left > 0; left--) await this.take({ do: 'close', isCrash: false })
    for (const person of PEOPLE) {
      const desks = DESKS.filter((desk) =>
        this.#ledger.owed.some((work) => work.person === person && work.desk === desk),
      )
      if (desks.length > 0) await this.#become(person)
      for (const place of desks) {
        await this.take({ do: 'visit', place })
        if (this.#front.screen.text === null) throw new Violation(`The ${place} cannot be opened for editing.`)
        if (this.#front.screen.lock === 'conflict') await this.take({ do: 'press', button: 'keep mine', clicks: 1 })
        if (this.#front.screen.lock !== 'editing') throw new Violation(`The only tab cannot edit the ${place}.`)
      }
      if (desks.length > 0) await this.take({ do: 'visit', place: 'home' })
    }
  }

  get #front(): OpenTab {
    return this.#tabs[0]!
  }

  async #become(person: Person): Promise<void> {
    if (this.#front.screen.person === person) return
    if (this.#front.screen.person !== 'guest') {
      await this.take({ do: 'visit', place: 'account' })
      await this.take({ do: 'press', button: 'sign out', clicks: 1 })
    }
    if (person !== 'guest') await this.take({ do: 'sign in', learner: person, isShared: false })
  }

  async #act(step: Step): Promise<void> {
    if (step.do === 'open a tab') return this.#openTab()
    const [ledger, front] = [this.#ledger, this.#front]
    const { tab, screen } = front
    // Signing out ends the work in all tabs.
    if (step.do === 'press' && screen.place === 'account') for (const one of this.#tabs) this.#leave(one)
    if (['visit', 'back', 'reload', 'close', 'sign in'].includes(step.do)) this.#leave(front)
    switch (step.do) {
      case 'visit':
        return tab.visit(step.place)
      case 'back':
        return tab.back()
      case 'reload':
        return tab.reload()
      case 'switch tabs':
        this.#tabs.push(this.#tabs.shift()!)
        return void (await this.#front.tab.look())
      case 'close':
        await tab.close(step.isCrash)
        this.#tabs.shift()
        return this.#tabs.length === 0 ? this.#openTab() : void (await this.#front.tab.look())
      case 'type': {
        const words = ledger.invent(screen.person, 'typed')
        await tab.type(words)
        if (isDesk(screen.place)) ledger.owed.push({ person: screen.person, desk: screen.place, words, onlyIn: tab })
        return
      }
      case 'send': {
        const request = { words: ledger.invent(screen.person, 'sent'), token: ledger.invent(screen.person, 'secret') }
        await tab.send(request.words, request.token)
        // A request in the past replaces what came after it.
        front.sent = [...(front.isRewound ? front.sent.slice(0, 1) : front.sent), request]
        front.isRewound = false
        return
      }
      case 'share': {
        const later = front.isRewound ? front.sent.slice(1) : []
        const leak = findLeak(await tab.share(), [
          ...front.sent.map((one) => one.token),
          ...later.map((one) => one.words),
        ])
        if (leak) throw new Violation(leak)
        return
      }
      case 'press':
        await tab.press(step.button, step.clicks)
        return this.#notePress(step.button)
      case 'sign in':
        Object.assign(ledger.of(step.learner), { isErased: false, mayBeExpired: false })
        return tab.signIn(step.learner, step.isShared)
      case 'suffer':
        if (step.trouble === 'pass midnight') ledger.passNight()
        if (step.trouble.endsWith('line')) this.#isOffline = step.trouble === 'go offline'
        if (step.trouble.endsWith('storage')) this.#isFull = step.trouble === 'fill the storage'
        return this.#browser.cause(step.trouble)
      case 'wait':
    }
  }

  async #openTab(): Promise<void> {
    const tab = await this.#browser.openTab()
    this.#tabs.unshift({ tab, screen: await tab.look(), sent: [], isRewound: false })
  }

  #leave(open: OpenTab): void {
    const { tab, screen } = Object.assign(open, { sent: [], isRewound: false })
    if (screen.save === 'unsaved') this.#ledger.forgiveUnsaved(tab)
  }

  /** A double click is one decision. */
  #notePress(button: Button): void {
    const [ledger, front] = [this.#ledger, this.#front]
    const { person, place, question, text } = front.screen
    const account = ledger.of(person)
    const sitting = account.sittings.get(place!)
    const isHere = (work: Work): boolean => work.person === person && work.desk === place && work.words !== null
    const meaning = button === 'confirm' ? (`confirm ${question!}` as const) : button
    if (meaning === 'answer') ledger.notePending(front.tab, () => (account.review = 'none'))
    if (['begin', 'pause', 'resume', 'confirm hand in'].includes(meaning))
      ledger.notePending(front.tab, () => Object.assign(account.sittings.get(place!) ?? {}, { isInDoubt: true }))
    switch (meaning) {
      case 'solve':
        return void account.solved.add(place!)
      case 'confirm solution':
        return void account.aided.add(place!)
      case 'keep mine':
        return ledger.forgive((work) => isHere(work) && !text!.includes(work.words!))
      case 'keep theirs':
        return ledger.forgive((work) => isHere(work) && work.onlyIn === front.tab)
      case 'begin':
        return void account.sittings.set(
          place!,
          sitting ?? { isPaused: false, isHandedIn: false, isOvernight: false, isInDoubt: false },
        )
      case 'pause':
      case 'resume':
        return void (sitting!.isPaused = meaning === 'pause')
      case 'confirm hand in':
        return void Object.assign(sitting!, { isHandedIn: true, isPaused: false })
      case 'answer':
        return void Object.assign(account, { answers: account.answers + 1, review: 'answered' })
      case 'rewind':
        return void (front.isRewound = true)
      case 'confirm erase':
      case 'sign out and erase':
        return void (this.#erasing = { person, isWarned: meaning === 'confirm erase' })
      default:
    }
  }

  /** The warning names what the school lacks, and the guest's work. The school has the lessons, if it can be reached. */
  #noteErasing({ person, isWarned }: { person: Person; isWarned: boolean }): void {
    const ledger = this.#ledger
    ledger.of(person).isErased = true
    if (!isWarned) return
    const isAtSchool = ({ desk }: Work): boolean =>
      desk.endsWith('lesson') && !this.#isOffline && !this.#isFull && !ledger.of(person).mayBeExpired
    ledger.forgive((work) => work.person === 'guest' || (work.person === person && !isAtSchool(work)))
    for (const account of [ledger.of(person), ledger.of('guest')]) {
      account.sittings.clear()
      account.review = 'none'
    }
  }
}
