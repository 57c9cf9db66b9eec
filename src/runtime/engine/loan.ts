import { Deferred } from './deferred.ts'

/** [K45] Decides when a running lab lends its interpreters: during checks, once there has been no room for both. */
export class Loan {
  readonly #onChange: () => void
  #granted = new Deferred<void>()
  #checks = 0
  #isCrowded = false

  /** `onChange` is called whenever `isWanted` may have changed. */
  constructor(onChange: () => void) {
    this.#onChange = onChange
  }

  get isWanted(): boolean {
    return this.#isCrowded && this.#checks > 0
  }

  /** Reports that there is no room for both, if a check is running. */
  crowd(): void {
    if (this.#isCrowded || this.#checks === 0) return
    this.#isCrowded = true
    this.#onChange()
  }

  /** Runs a check. If it is known not to fit, it first waits for the interpreters. */
  async during(check: () => Promise<void>, hasRoom: boolean): Promise<void> {
    this.#checks++
    this.#isCrowded ||= !hasRoom
    this.#onChange()
    try {
      if (this.#isCrowded) await this.#granted.promise
      await check()
    } finally {
      this.#checks--
      this.#onChange()
    }
  }

  /** The lab has released its interpreters. */
  grant(): void {
    this.#granted.resolve()
  }

  /** The lab takes them back, so the next check has to wait again. */
  recall(): void {
    this.#granted = new Deferred()
  }
}
