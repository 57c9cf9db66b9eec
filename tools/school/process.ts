import { spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'

/** `faultline serve` or `faultline worker` in a process of its own, for tests and benchmarks. */
export class SchoolProcess {
  /** Its stdout and stderr so far. */
  output = ''
  /** Its exit code, or null if it was killed. */
  readonly ended: Promise<number | null>
  readonly #child
  readonly #changes = new EventEmitter()
  #hasEnded = false

  /** `program`: the command's main file. It gets the flag that its launcher would give it. */
  constructor(program: string, args: string[], cwd: string, env: NodeJS.ProcessEnv = {}) {
    this.#child = spawn(process.execPath, ['--disallow-code-generation-from-strings', program, ...args], {
      cwd,
      env: { ...process.env, DATABASE_URL: '', ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        this.output += text
        this.#changes.emit('change')
      })
    this.ended = once(this.#child, 'close').then(([code]) => {
      this.#hasEnded = true
      this.#changes.emit('change')
      return code as number | null
    })
  }

  get id(): number {
    return this.#child.pid!
  }

  /** Waits until it has printed something, and returns the first group. Fails if it ends first. */
  async says(pattern: RegExp): Promise<string> {
    for (;;) {
      const found = pattern.exec(this.output)
      if (found) return found[1] ?? found[0]
      if (this.#hasEnded) throw new Error(`it has ended without saying ${pattern}:\n${this.output.slice(-3000)}`)
      await once(this.#changes, 'change')
    }
  }

  /** Waits until a server listens. */
  origin = (): Promise<string> => this.says(/The school is at (\S+)\n/)

  /** Waits until a server has listed changes of grades, and returns the option that agrees to them. */
  agreement = (): Promise<string> => this.says(/(--agree \w+)\n/)

  stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null> {
    this.#child.kill(signal)
    return this.ended
  }
}
