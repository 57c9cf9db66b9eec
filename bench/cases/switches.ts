import { spawnSync } from 'node:child_process'
import { runProgram } from '../../src/runtime/engine/run-program.ts'
import type { Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { byTurns } from '../kit/rounds.ts'
import { SWITCHES_A_ROUND, SWITCHING } from '../labs/switches.ts'
import { direct, type Direct } from '../labs/world.ts'
import { benchPython, type Python } from '../peers/python.ts'

export const bench: Bench<{ handovers: number }> = {
  name: 'switches',
  measures: 'thread switches per second: two threads that hand a turn to each other through locks, in Node',
  against: 'the same program on CPython, with real threads',
  unit: 'switches/s',
  better: 'more',
  budget: null,
  rounds: 5,
  full: { handovers: 50_000 },
  short: { handovers: 2000 },
  browser: false,
  startsPeer: true,
  async measure(plan) {
    const engine = await direct()
    const python = plan.withPeer ? await benchPython() : undefined
    const perSecond = (ms: number): number => (SWITCHES_A_ROUND * plan.handovers * 1000) / ms
    return byTurns(
      plan,
      async () => perSecond((await ours(engine, plan.handovers)) - (await ours(engine, 1))),
      python && (async () => perSecond(peer(python, plan.handovers))),
    )
  },
}

/** Returns the real time (ms) of the whole program. */
async function ours({ pool, platform }: Direct, count: number): Promise<number> {
  const limits = { memory: 512 * 1024 * 1024, ticks: Number.MAX_SAFE_INTEGER, output: 1e6 }
  const begun = now()
  const argv = ['python', '-c', limitless(count)]
  const exit = await runProgram(
    { name: 'switches', argv, files: {}, env: {}, seed: 1, epoch: 0, limits },
    pool,
    platform,
    () => {},
  )
  if (exit.code !== 0) throw new Error(`the program ended with code ${exit.code}: ${exit.detail}`)
  return now() - begun
}

/**
 * Adds a pause now and then. Otherwise everything would happen at one virtual instant, which the sandbox would treat as
 * an endless loop.
 */
const limitless = (count: number): string =>
  SWITCHING(count).replace(
    '        mine.acquire()\n',
    '        if _ % 2000 == 1999: time.sleep(0.001)\n        mine.acquire()\n',
  )

function peer({ command, args, env }: Python, count: number): number {
  const ran = spawnSync(command, [...args, '-c', SWITCHING(count)], { encoding: 'utf8', env })
  if (ran.status !== 0) throw new Error(ran.stderr)
  return Number(ran.stdout) * 1000
}
