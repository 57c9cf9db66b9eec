import { RANDOM_RUNS, type CheckRequest } from '../../contract/grade.ts'
import type { LabEvent } from '../../contract/events.ts'
import { collectEvidence, type FailureEvidence } from './failure-evidence.ts'
import { LabApi } from './lab-api.ts'
import { CheckMistake, type RequestOf } from './judge-protocol.ts'
import { NotFound, Unfinished, type Search, type Searches } from './search-port.ts'
import type { GradeWorld } from './advance-time.ts'

type Begin = RequestOf<'every_order'> | RequestOf<'random_faults'>
interface Looked {
  labApi: LabApi
  world: GradeWorld
  words: string
}

/** The search that a check is making, if any. */
export class SearchInCheck {
  readonly #request: CheckRequest
  readonly #searches: Searches | undefined
  readonly #kept = new Map<string, FailureEvidence>()
  readonly #onUnfinished: (reason: string) => void
  #search: Search | null = null
  #current: Looked | null = null

  constructor(request: CheckRequest, searches: Searches | undefined, onUnfinished: (reason: string) => void) {
    this.#onUnfinished = onUnfinished
    this.#request = request
    this.#searches = searches
  }

  async begin(plan: Begin): Promise<void> {
    if (!this.#searches)
      throw new CheckMistake(
        `lab.${plan.op}() starts many runs, so it cannot be used in a search for the point of no return or in your own tests`,
      )
    const services = this.#request.run.lab.services.map(({ name }) => name)
    // A search in which a misspelt service crashes would find nothing.
    const unknown = plan.crash?.find((name) => !services.includes(name))
    if (unknown !== undefined)
      throw new CheckMistake(`there is no service '${unknown}' in this lab; it has ${services.join(', ')}`)
    await this.close()
    const { run, randomRuns: runs = RANDOM_RUNS } = this.#request
    const onEvent = (event: LabEvent): void => this.#current?.labApi.onEvent(event)
    this.#search =
      plan.op === 'every_order'
        ? this.#searches.everyOrder(run, plan, onEvent)
        : this.#searches.randomFaults(run, { ...plan, runs }, onEvent)
  }

  /** The next world; null if that was the last one, or a text if there is none to look at. */
  async next(): Promise<Looked | string | null> {
    this.#current = null
    try {
      const found = (await this.#search?.next()) ?? null
      if (found === null) await this.#end()
      else this.#current = { ...found, labApi: new LabApi(found.world, this.#request.run.lab) }
      return this.#current
    } catch (error) {
      if (error instanceof NotFound) return error.message
      if (!(error instanceof Unfinished)) throw error
      this.#onUnfinished(error.message)
      await this.#end()
      return null
    }
  }

  keep(name: string): void {
    if (this.#current) this.#kept.set(name, collectEvidence(this.#current.world))
  }

  kept(name: string): FailureEvidence | null {
    return this.#kept.get(name) ?? null
  }

  async close(): Promise<void> {
    this.#kept.clear()
    await this.#end()
  }

  async #end(): Promise<void> {
    const search = this.#search
    this.#search = null
    this.#current = null
    await search?.close()
  }
}
