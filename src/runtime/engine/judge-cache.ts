import { JUDGE_LIMITS } from '../../contract/limits.ts'
import type { Process, ProcessFactory } from '../../contract/process.ts'
import type { JudgeSpec } from '../../checks/grade/judge-process.ts'
import type { CheckDeps } from '../../checks/grade/run-checks.ts'
import type { Platform } from '../../process/virtual-clocks.ts'
import type { MachinePool } from '../../process/pool.ts'
import { runProgram } from './run-program.ts'

type Call = (request: string) => Promise<string>

/** A judge that has collected its checks but run none: its memory, and its messages so far. */
interface Ready {
  key: string
  image: unknown
  said: string[]
}

/**
 * Starts judges. Collecting a lesson's checks takes pytest as long as running ten of them, and the result is the same
 * for each variant of the lesson and after each edit. So the memory of a judge that is ready is saved, and the next one
 * for the same checks starts from there.
 */
export class Judges {
  readonly #pool: MachinePool
  readonly #platform: Platform
  #ready: Ready | null = null

  constructor(pool: MachinePool, platform: Platform) {
    this.#pool = pool
    this.#platform = platform
  }

  async run(spec: JudgeSpec, call: Call, onOutput: Parameters<CheckDeps['judge']>[2]): ReturnType<CheckDeps['judge']> {
    const key = JSON.stringify(spec)
    const ready = this.#ready?.key === key ? this.#ready : null
    let judge: Process | null = null
    const wrap = (factory: ProcessFactory): ProcessFactory => ({
      async create(of) {
        judge = await factory.create(of)
        if (ready) judge.restore(ready.image)
        return judge
      },
    })
    const begin = (program: Call) =>
      runProgram(
        { ...spec, name: 'judge', call: program, limits: JUDGE_LIMITS },
        this.#pool,
        this.#platform,
        onOutput,
        wrap,
      )
    if (ready) {
      for (const request of ready.said) await call(request)
      return begin(call)
    }
    this.#ready = null
    let said: string[] | null = []
    return begin(async (request) => {
      if (said && (JSON.parse(request) as { op: string }).op === 'ready') {
        // The judge's stack is suspended only once it waits for the answer.
        await Promise.resolve()
        const image = judge!.checkpoint()
        if (image !== null) this.#ready = { key, image, said }
        said = null
      }
      said?.push(request)
      return call(request)
    })
  }
}
