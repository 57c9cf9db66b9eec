import type { TimedCommand } from '../../src/contract/commands.ts'
import type { RunRequest } from '../../src/contract/run.ts'
import { MemoryBudget } from '../../src/process/memory-budget.ts'
import { TimeTravel } from '../../src/runtime/engine/time-travel.ts'
import type { World } from '../../src/kernel/index.ts'
import { get, runRequest } from '../../tests/runtime/labs.ts'
import type { Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { median, rounded } from '../kit/line.ts'
import { FOUR } from '../labs/four.ts'
import { direct } from '../labs/world.ts'

const MOMENTS = 100

export const bench: Bench<{ seconds: number; returns: number }> = {
  name: 'moments',
  measures: `a run of three services, ten minutes with one request a second: returning to ${MOMENTS} random moments (p95)`,
  against: 'the same moments by playing the run again from its beginning (p95 of five)',
  unit: 'ms',
  better: 'less',
  budget: {
    text: '200 ms near a checkpoint, 2 s otherwise, 500 MB',
    met: (line) => Number(line['near_ms']) <= 200 && line.ours <= 2000 && Number(line['checkpoints_mb']) <= 500,
  },
  rounds: 1,
  full: { seconds: 600, returns: MOMENTS },
  short: { seconds: 5, returns: 2 },
  browser: false,
  async measure({ seconds, returns }) {
    const { pool, world: makeWorld } = await direct()
    await pool.prepare(3)
    const world = makeWorld(lab(seconds))
    const { travel, hash, share } = await watch(world, seconds)
    const commands = world.recorded()
    // The same moments in each run.
    const moments = Array.from({ length: returns }, (_, i) => (((i + 1) * 0.618034) % 1) * seconds * 1e9)
    const go = async (t: number, known = Infinity) => {
      const begun = now()
      await travel.goTo({ t, commands: commands.filter((command) => command.t <= t), known }, () => Promise.resolve())
      return now() - begun
    }
    const [ours, near, peer]: number[][] = [[], [], []]
    const { bytes, count } = travel
    for (const t of moments) ours!.push(await go(t))
    for (const t of moments.slice(0, 20)) {
      await go(t)
      travel.keep()
      near!.push(await go(t))
    }
    for (const t of moments.slice(0, 5)) peer!.push(await go(t, 0))
    await go(seconds * 1e9)
    if (world.log.hash() !== hash) throw new Error('after the returns the run has another hash')
    return {
      ours: [p95(ours!)],
      peer: [p95(peer!)],
      extra: {
        median_ms: rounded(median(ours!)),
        near_ms: rounded(p95(near!)),
        checkpoints: count,
        checkpoints_mb: Math.round(Math.max(bytes, travel.bytes) / 1e6),
        percent_of_time: rounded(100 * share),
      },
    }
  },
}

const p95 = (times: readonly number[]): number => times.toSorted((a, b) => a - b)[Math.ceil(0.95 * times.length) - 1]!

/** A lab in which the gateway calls orders, which calls payments. */
function lab(seconds: number): RunRequest {
  const files = Object.fromEntries(Object.entries(FOUR).filter(([path]) => !path.startsWith('stock/')))
  files['compose.yaml'] = FOUR['compose.yaml']!.replace(/ {2}stock:\n(?: {4}.*\n)+/, '').replace(
    '[orders, stock]',
    '[orders]',
  )
  files['gateway/main.py'] = FOUR['gateway/main.py']!.replace(/ {4}stock = .*\n/, '').replace(
    ", 'stock': stock.json()",
    '',
  )
  const commands = Array.from({ length: seconds - 2 }, (_, i): TimedCommand => ({
    t: (i + 2) * 1e9,
    step: 0,
    command: get(`${i}`, `http://gateway:8000/${i}`),
  }))
  return runRequest(files, { commands })
}

/** The bytes that the budget of an 8 GB device leaves for the checkpoints of this lab. */
const ROOM = 400e6

/** Runs the lab as if somebody watched in real time, but skips the time in which the lab would be idle. */
async function watch(world: World, seconds: number): Promise<{ travel: TimeTravel; hash: string; share: number }> {
  let rested = 0
  const travel = new TimeTravel(world, () => now() + rested, new MemoryBudget(ROOM))
  let kept = 0
  travel.begin()
  await world.boot()
  for (let second = 1; second <= seconds; second++) {
    const begun = now()
    await world.runUntil(second * 1e9)
    const worked = now() - begun
    world.forget()
    travel.worked(worked)
    const all = now() - begun
    kept += all - worked
    rested += Math.max(0, 1000 - all)
  }
  return { travel, hash: world.log.hash(), share: kept / (seconds * 1000) }
}
