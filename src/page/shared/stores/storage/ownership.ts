import type { TabMessage } from './types.ts'
import type { BasePorts } from '../ports.ts'

/** How often (ms) a waiting tab asks for the owner, and after how many unanswered questions it takes over. */
const ASK_EVERY_MS = 1000
const MAX_UNANSWERED = 3

/**
 * [U96] Makes one of a browser's tabs the owner of something, such as a draft. A tab that opens it is the owner until
 * it hears of another. It then waits, and takes over when the owner leaves or no longer answers.
 *
 * Web Locks would not do: a page that is served over plain HTTP has none, and a frozen tab keeps its lock. Two tabs may
 * both be the owner for as long as a message takes, so whatever they store needs a version too.
 */
export class Ownership {
  readonly #from: { lessonId: string; tab: string }
  readonly #ports: Pick<BasePorts, 'tabs' | 'timers'>
  readonly #onChange: (isOwner: boolean) => void
  #isOwner = true
  /** Grows with each takeover. Of two owners, the one with the later term stays, or else the one with the greater id. */
  #term = 0
  #unanswered = 0
  #stopAsking = (): void => {}
  #stopListening = (): void => {}

  /** `lessonId` names what is owned, and `tab` is unique. `onChange` is not called before `claim`. */
  constructor(
    from: { lessonId: string; tab: string },
    ports: Pick<BasePorts, 'tabs' | 'timers'>,
    onChange: (isOwner: boolean) => void,
  ) {
    this.#from = from
    this.#ports = ports
    this.#onChange = onChange
  }

  get isOwner(): boolean {
    return this.#isOwner
  }

  /** Joins the other tabs, and gives way if one of them is the owner. */
  claim(): void {
    const { tabs } = this.#ports
    this.#stopListening = tabs.listen((message) => {
      if (message.lessonId === this.#from.lessonId && message.tab !== this.#from.tab) this.#hear(message)
    })
    tabs.post({ type: 'hello', ...this.#from })
  }

  /** Takes over from whichever tab is the owner. */
  take(): void {
    this.#term++
    this.#become(true)
    this.#announce()
  }

  release(): void {
    this.#stopListening()
    this.#stopAsking()
    if (this.#isOwner) this.#ports.tabs.post({ type: 'released', ...this.#from })
    this.#isOwner = false
  }

  #hear(message: TabMessage): void {
    const { type } = message
    if (type === 'hello' || type === 'held') this.#unanswered = 0
    if (type === 'held') {
      const isLater = message.term > this.#term || (message.term === this.#term && message.tab > this.#from.tab)
      if (isLater) {
        this.#term = message.term
        this.#become(false)
      }
    }
    if (this.#isOwner) {
      if (type === 'hello' || type === 'ask' || type === 'held') this.#announce()
    } else if (type === 'released') {
      this.#unanswered = MAX_UNANSWERED
      this.#takeIfAbandoned()
    }
  }

  #announce(): void {
    // A tab that has just opened has the term 0.
    this.#term ||= 1
    this.#ports.tabs.post({ type: 'held', term: this.#term, ...this.#from })
  }

  #become(isOwner: boolean): void {
    if (isOwner === this.#isOwner) return
    this.#isOwner = isOwner
    this.#stopAsking()
    if (!isOwner) this.#askSoon()
    this.#onChange(isOwner)
  }

  /** It counts questions instead of time, because this tab may have been frozen itself. */
  #askSoon(): void {
    this.#stopAsking = this.#ports.timers.after(ASK_EVERY_MS, () => {
      this.#takeIfAbandoned()
      if (this.#isOwner) return
      this.#unanswered++
      this.#askSoon()
      this.#ports.tabs.post({ type: 'ask', ...this.#from })
    })
  }

  /** A tab that is out of sight waits. It would lock out the one in use, and run a sitting's clock unseen. */
  #takeIfAbandoned(): void {
    if (this.#unanswered >= MAX_UNANSWERED && !this.#ports.tabs.isHidden?.()) this.take()
  }
}
