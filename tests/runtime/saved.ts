import type { RunRequest } from '../../src/contract/run.ts'
import type { SandboxRuntime } from '../../src/contract/runtime.ts'
import type { Refusal, StoredRun } from '../../src/contract/saved-run.ts'
import { gzip } from '../../src/lib/gzip.ts'
import { SECOND } from '../../src/lib/time.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { fresh, Watched } from './watched.ts'

export const savingRuntime = (build = 'one'): SandboxRuntime =>
  createNodeRuntime({ saving: { build: async () => build, compress: gzip } })

/** Python that runs `main()` under uvicorn. With `asyncio.run`, the main thread would be parked for ever. */
export const SERVE_MAIN = `
async def app(scope, receive, send):
    await receive()
    await send({'type': 'lifespan.startup.complete'})
    await main()
`

/** A run whose checkpoints are kept in memory. */
export class SavingRun extends Watched {
  /** undefined unless the run was given a checkpoint. */
  refusal: Refusal | null | undefined
  /** The bytes that each checkpoint has added to the storage. */
  readonly added: number[] = []
  readonly #parts = new Map<number, Blob>()

  static async open(runtime: SandboxRuntime, request: RunRequest, from?: StoredRun): Promise<SavingRun> {
    const made = new SavingRun()
    const resumed = (refusal: Refusal | null): void => void (made.refusal = refusal)
    made.run = await runtime.start({ ...request, runId: fresh() }, { ...made.listener(), resumed }, undefined, from)
    made.run.pace({ mode: 'paused' })
    return made
  }

  async reach(seconds: number): Promise<void> {
    const t = seconds * SECOND
    this.run.pace({ mode: 'until', t })
    await this.until(() => this.clocks.at(-1)?.now === t && this.clocks.at(-1)?.pace.mode === 'paused')
  }

  async save(): Promise<StoredRun> {
    let added = 0
    const saved = await this.run.save!(async (id, part) => {
      added += part.size
      this.#parts.set(id, part)
    }, this.added.length === 0)
    this.added.push(added)
    for (const id of this.#parts.keys()) if (!saved.parts.includes(id)) this.#parts.delete(id)
    return { saved, parts: saved.parts.map((id) => this.#parts.get(id)!) }
  }

  /** Runs to a moment, ends the run there, and returns the hash of its log. */
  async hashAt(seconds: number): Promise<string> {
    await this.reach(seconds)
    return (await this.run.stop()).hash
  }
}
