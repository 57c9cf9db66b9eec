import type { BusSystem } from '../../src/contract/bus.ts'
import type { SandboxRuntime } from '../../src/contract/runtime.ts'
import { SECOND } from '../../src/lib/time.ts'
import { defaultCompose } from '../../tools/conformance/systems.ts'
import { runRequest } from '../../tests/runtime/labs.ts'
import { now } from '../kit/clock.ts'
import { follow, freshRunId } from '../kit/follow.ts'

/**
 * A program over an event bus, which is the same in the sandbox and on CPython. It prints `begin NAME COUNT` and `end
 * NAME` around each measured part. The reader of these lines measures the time, because the sandbox's own clock is
 * virtual.
 */
export const busLab = (system: BusSystem, program: string): Record<string, string> => ({
  'compose.yaml': defaultCompose(system),
  'main.py': program,
})

/** The rates that a program has reached, by name, per second. */
export type Rates = Record<string, number>

/** Reads a program's lines as they arrive, and measures the time between them. */
export class Stopwatch {
  readonly rates: Rates = {}
  #rest = ''
  #begun = new Map<string, { t: number; count: number }>()

  take(text: string): void {
    const lines = (this.#rest + text).split('\n')
    this.#rest = lines.pop()!
    for (const line of lines) this.#line(line.split(' '))
  }

  #line([word, name = '', count]: string[]): void {
    if (word === 'begin') this.#begun.set(name, { t: now(), count: Number(count) })
    const begun = word === 'end' ? this.#begun.get(name) : undefined
    if (begun) this.rates[name] = begun.count / ((now() - begun.t) / 1000)
  }
}

/** Runs the lab in the sandbox until its client ends. */
export async function ratesInSandbox(runtime: SandboxRuntime, files: Record<string, string>): Promise<Rates> {
  const watch = new Stopwatch()
  const { run, next } = await follow(runtime, runRequest(files, { runId: freshRunId(), virtualTime: 3600 * SECOND }))
  // Never matches, and so sees every line, even if several arrive together.
  next('stdout', ({ process, text }) => {
    if (process === 'client') watch.take(text)
    return false
  }).catch(() => {})
  const ended = next('process.exit', (event) => event.process === 'client')
  run.pace({ mode: 'max' })
  const { code, detail } = await ended
  await run.stop()
  if (code !== 0) throw new Error(`the client ended with ${code}: ${detail}`)
  return watch.rates
}
