import type { Scenario } from '../../scenario/scenario.ts'
import { sendSetUp, listSetUpRequests } from '../../scenario/set-up-requests.ts'
import type { SwarmDeps } from '../swarm.ts'
import { describeFirstFailure, warmUp } from '../../scenario/warm-up.ts'
import { gatherTraffic, type SuppliedRequests, type Project, type Traffic } from './gather-traffic.ts'

type Booted = Awaited<ReturnType<SwarmDeps['boot']>>

/** Finds a scenario's requests in a lab, and keeps that lab for the search, because starting one takes long. */
export class Planner {
  readonly #project: Project
  readonly #boot: SwarmDeps['boot']
  #spare: (Booted & { seed: number }) | null = null

  constructor(project: Project, boot: SwarmDeps['boot']) {
    this.#project = project
    this.#boot = boot
  }

  /** If the lab does not start or its set-up fails, the scenario stays as it is, and the search reports that. */
  async plan(seed: number, scenario: Scenario, given: SuppliedRequests): Promise<Traffic & { problem: string | null }> {
    const { world, problem } = (this.#spare = { ...(await this.boot(seed)), seed })
    const nothing = { scenario, sources: [], notes: [], reach: [] }
    if (problem !== null) return { ...nothing, problem }
    const ready = world.checkpoint()
    const refusal = (await warmUp(world, this.#project.lab)) ?? (await sendSetUp(world, listSetUpRequests(scenario)))
    const traffic = refusal !== null ? nothing : await gatherTraffic(world, this.#project, scenario, given)
    const crashLoop = traffic.scenario.requests.length === 0 ? describeFirstFailure(world, world.processes()) : null
    if (ready === null) this.dispose()
    else await world.restore(ready)
    return { ...traffic, problem: refusal ?? crashLoop }
  }

  readonly boot: SwarmDeps['boot'] = async (seed) => {
    const spare = this.#spare
    if (spare?.seed !== seed) this.dispose()
    this.#spare = null
    return spare?.seed === seed ? spare : this.#boot(seed)
  }

  dispose(): void {
    this.#spare?.world.dispose()
    this.#spare = null
  }
}
