import type { LabEvent } from '../../contract/events.ts'
import { LIMITS } from '../../contract/limits.ts'

/** [G87] The responses that are cut in the log, so that a search for leaks sees all of them. Equal ones are kept once. */
export class LongBodies {
  readonly #texts = new Map<string, string>()
  readonly #byRequest = new Map<string, string>()
  #size = 0

  keep(request: string, text: string): void {
    if (!this.#texts.has(text)) {
      if (this.#size + text.length > LIMITS.answers) return
      this.#size += text.length
      this.#texts.set(text, text)
    }
    this.#byRequest.set(request, this.#texts.get(text)!)
  }

  /** Returns '' if the body has not been kept. */
  find(response: LabEvent | undefined): string {
    return (response?.kind === 'http.response' && this.#byRequest.get(response.request ?? '')) || ''
  }
}
