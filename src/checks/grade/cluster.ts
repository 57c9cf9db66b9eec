import type { LabEvent } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { SECOND } from '../../lib/time.ts'
import { runWorld, type LabWorld } from './advance-time.ts'
import { CheckMistake, WorldEnded, type RequestOf } from './judge-protocol.ts'
import type { RequestSender } from './request-sender.ts'

/** Longer than a rollout's default progress deadline, after which `kubectl rollout status` gives up by itself. */
const COMMAND_LIMIT = 900

/** `code` is null while the command runs. */
interface KubectlResult {
  args: string[]
  stdout: string
  stderr: string
  code: number | null
}

/** [KU10] Runs the kubectl commands of one check. */
export class ClusterControl {
  readonly #world: LabWorld
  readonly #lab: Lab
  readonly #name: string
  readonly #results = new Map<string, KubectlResult>()

  /** `name` is the prefix of its commands' ids. */
  constructor(world: LabWorld, lab: Lab, name: string) {
    this.#world = world
    this.#lab = lab
    this.#name = name
  }

  onEvent(event: LabEvent): void {
    const result = event.kind === 'kubectl' ? this.#results.get(event.id) : undefined
    if (!result || event.kind !== 'kubectl') return
    result.stdout += event.stdout
    result.stderr += event.stderr
    result.code = event.code ?? null
  }

  async kubectl({ args, files }: RequestOf<'kubectl'>): Promise<KubectlResult> {
    const world = this.#world
    const result = this.#start(args, files)
    await world.applied?.()
    await runWorld(world, world.now + COMMAND_LIMIT * SECOND, () => result.code !== null)
    if (world.ended) throw new WorldEnded(world.ended.detail)
    return result
  }

  /** Runs commands one after another under load, which goes on until a while after the cluster has settled. */
  async deploy(request: RequestOf<'deploy'>, requests: RequestSender): Promise<Record<string, unknown>> {
    const { commands, files, check, within, after } = request
    const world = this.#world
    const start = world.now
    const results: KubectlResult[] = []
    let settledAt: number | null = null
    const problem = (): string => {
      const last = results.at(-1)
      if (last?.code === null) return `kubectl ${last.args.join(' ')} has not finished`
      const { workload, reason } = world.unsettled?.() ?? {}
      return workload === undefined ? '' : `${workload}: ${reason}`
    }
    const goesOn = (): boolean => {
      for (;;) {
        const code = results.length === 0 ? 0 : results.at(-1)!.code
        if (check && code) return false
        if (code === null || results.length === commands.length) break
        results.push(this.#start(commands[results.length]!, results.length === 0 ? files : {}))
      }
      settledAt = problem() === '' ? (settledAt ?? world.now) : null
      return world.now < (settledAt === null ? start + within * SECOND : settledAt + after * SECOND)
    }
    const responses = await requests.sendWhile(request, goesOn)
    const isSettled = settledAt !== null
    const seconds = ((settledAt ?? world.now) - start) / SECOND
    return { results, responses, seconds, problem: isSettled ? '' : problem() || 'the cluster took too long to settle' }
  }

  #start(args: string[], files: Files): KubectlResult {
    if (!this.#lab.cluster) throw new CheckMistake('this lab has no cluster, so there is nothing for kubectl to act on')
    const id = `${this.#name}-${this.#results.size + 1}`
    const result: KubectlResult = { args, stdout: '', stderr: '', code: null }
    this.#results.set(id, result)
    this.#world.apply({ type: 'kubectl', id, args, ...(Object.keys(files).length > 0 ? { files } : {}) })
    return result
  }
}
