import type { Inspection, TableChoice } from '../../contract/table-inspection.ts'
import type { EngineMessage, HostMessage } from '../../contract/runtime.ts'

const ENDED = { error: 'The lab is not running.' }

/** The client's side of the inspections of one run. None is sent before the run has begun. */
export class Inspections {
  readonly #runId: string
  readonly #post: (message: HostMessage) => void
  readonly #pending = new Map<number, (inspection: Inspection) => void>()
  readonly #begun: Promise<void>
  #begin = (): void => {}
  #hasEnded = false
  #lastId = 0

  constructor(runId: string, post: (message: HostMessage) => void) {
    this.#runId = runId
    this.#post = post
    this.#begun = new Promise((resolve) => {
      this.#begin = resolve
    })
  }

  readonly inspect = async (process: string, table: TableChoice): Promise<Inspection> => {
    await this.#begun
    if (this.#hasEnded) return ENDED
    const id = ++this.#lastId
    return new Promise((resolve) => {
      this.#pending.set(id, resolve)
      this.#post({ type: 'inspect', runId: this.#runId, id, process, table })
    })
  }

  begin(): void {
    this.#begin()
  }

  answer({ id, inspection }: Extract<EngineMessage, { type: 'inspected' }>): void {
    this.#pending.get(id)?.(inspection)
    this.#pending.delete(id)
  }

  end(): void {
    this.#hasEnded = true
    this.#begin()
    for (const resolve of this.#pending.values()) resolve(ENDED)
    this.#pending.clear()
  }
}
