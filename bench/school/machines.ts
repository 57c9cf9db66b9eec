import { setTimeout as pause } from 'node:timers/promises'
import { BUNDLE } from '../../tools/grading/run.ts'
import { SchoolProcess } from '../../tools/school/process.ts'
import { PATIENCE_MS } from '../kit/patience.ts'

/** A school's processes. A worker grades one submission at a time; with the embedded database, it is in the server. */
export class Machines {
  /** The server first. */
  #running: SchoolProcess[] = []
  #commands: string[] = []
  #ready = Promise.resolve('')
  #ended: SchoolProcess[] = []
  #trial: SchoolProcess | undefined
  readonly #folder: string
  readonly #url: string

  /** `url`: of PostgreSQL, or ''. */
  constructor(folder: string, url: string) {
    this.#folder = folder
    this.#url = url
  }

  async start(workers: number): Promise<void> {
    await this.stop()
    const apart = this.#url === '' ? 0 : workers
    this.#commands = [
      `serve . --data data --port 0 --metrics-port 0 --jobs ${workers - apart}${await this.previewChanges()}`,
      ...Array.from({ length: apart }, () => 'worker . --jobs 1'),
    ]
    await Promise.all(this.#commands.map((_, i) => this.#launch(i)))
  }

  /**
   * The made-up term predates the split of a lesson, so its first start changes grades. Returns the option that agrees to
   * that. Call it before a start that is timed.
   */
  async previewChanges(): Promise<string> {
    const args = 'serve . --data data --dry-run'.split(' ')
    const trial = (this.#trial ??= new SchoolProcess(BUNDLE, args, this.#folder, { DATABASE_URL: this.#url }))
    await trial.ended
    return / --agree \w+/.exec(trial.output)?.[0] ?? ''
  }

  #launch(i: number): Promise<unknown> {
    const one = new SchoolProcess(BUNDLE, this.#commands[i]!.split(' '), this.#folder, { DATABASE_URL: this.#url })
    this.#running[i] = one
    return i === 0 ? (this.#ready = one.origin()) : one.says(/waiting for submissions/)
  }

  get serverId(): number {
    return this.#running[0]!.id
  }

  /** Waits while the server starts. */
  origin = (): Promise<string> => this.#ready

  /** Kills the server and each worker in turn, and starts it again at once. */
  async kill(turn: number): Promise<void> {
    const i = turn % this.#running.length
    this.#ended.push(this.#running[i]!)
    void this.#running[i]!.stop('SIGKILL')
    await this.#launch(i)
  }

  async untilAllAreGraded(): Promise<void> {
    const port = await this.#running[0]!.says(/metrics on port (\d+)\n/)
    for (const began = performance.now(); performance.now() - began < PATIENCE_MS; await pause(250)) {
      const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text()
      if (metrics.includes('\nfaultline_submissions_waiting 0\n')) return
    }
  }

  /** How often a process has logged a result for a submission that had one already. */
  gradedAgain(): number {
    const logs = [...this.#ended, ...this.#running].map(({ output }) => output).join('\n')
    const ids = [...logs.matchAll(/"submission":"([^"]+)".*"msg":"graded"/g)].map(([, id]) => id)
    return ids.length - new Set(ids).size
  }

  async stop(): Promise<void> {
    await Promise.all(this.#running.map((one) => one.stop()))
    this.#ended.push(...this.#running.splice(0))
  }
}
