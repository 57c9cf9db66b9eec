import type { Inspection, TableChoice } from '../../contract/table-inspection.ts'
import type { EngineMessage, HostMessage } from '../../contract/runtime.ts'

const ENDED = { error: 'The lab is not running.' }
const OLDER_HOST = { error: 'This host is too old to show tables. Update it, or read them with a query.' }

/**
 * The client's side of the inspections of one run. An older host would end the run on a message that it does not know,
 * so none is sent before the other side has said that it supports them.
 */
export class Inspections {
  readonly #runId: string
  readonly #post: (message: HostMessage) => void
  readonly #pending = new Map<number, (inspection: Inspection) => void>()
  readonly #begun: Promise<void>
  #begin = (): void => {}
  /** The answer to every request, if none can be sent. */
  #refusal: Inspection | null = null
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
    if (this.#refusal !== null) return this.#refusal
    const id = ++this.#lastId
    return new Promise((resolve) => {
      this.#pending.set(id, resolve)
      this.#post({ type: 'inspect', runId: this.#runId, id, process, table })
    })
  }

  begin(isSupported = false): void {
    if (!isSupported) this.#refusal ??= OLDER_HOST
    this.#begin()
  }

  answer({ id, inspection }: Extract<EngineMessage, { type: 'inspected' }>): void {
    this.#pending.get(id)?.(inspection)
    this.#pending.delete(id)
  }

  end(): void {
    this.#refusal = ENDED
    this.#begin()
    for (const resolve of this.#pending.values()) resolve(ENDED)
    this.#pending.clear()
  }
}
