import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Bench } from '../kit/bench.ts'
import { jsonOf } from '../kit/child.ts'
import { median, rounded } from '../kit/line.ts'
import { byTurns } from '../kit/rounds.ts'
import { FOUR_SERVICES } from '../labs/four.ts'

interface Memory {
  before: number
  after: number
  perService: number
  eachFurther: number
}

const memoryOf = (file: string, args: string[]): Promise<Memory> =>
  jsonOf<Memory>(path.join(ROOT, 'bench', file), args, ['--expose-gc'])

export const bench: Bench<{ peerInstances: number }> = {
  name: 'memory',
  measures:
    'resident memory of each service of a running lab of four in Node: over the engine before its first interpreter, so with the memory image that all share',
  against: 'four plain Pyodide instances with the same libraries imported and an app each',
  unit: 'MB',
  better: 'less',
  budget: { text: '100 MB, lab 600 MB', met: (line) => line.ours <= 100 && Number(line['lab_mb']) <= 600 },
  rounds: 3,
  full: { peerInstances: FOUR_SERVICES },
  short: { peerInstances: 2 },
  browser: false,
  startsPeer: true,
  async measure(plan) {
    const ours: Memory[] = []
    const peer: Memory[] = []
    const found = await byTurns(
      { ...plan, warmUp: false },
      () => perService('labs/memory-ours.ts', ours),
      () => perService('peers/memory-pyodide.ts', peer, String(plan.peerInstances)),
    )
    const middle = (of: Memory[], key: keyof Memory): number => rounded(median(of.map((one) => one[key])))
    const perOne = middle(ours, 'perService')
    return {
      ...found,
      extra: {
        mb_per_service: perOne,
        lab_mb: perOne * FOUR_SERVICES,
        mb_each_further: middle(ours, 'eachFurther'),
        ...(plan.withPeer && { peer_mb_each_further: middle(peer, 'eachFurther') }),
        engine_mb: middle(ours, 'before'),
        process_mb: middle(ours, 'after'),
      },
    }
  },
}

async function perService(file: string, found: Memory[], ...args: string[]): Promise<number> {
  const memory = await memoryOf(file, args)
  found.push(memory)
  return memory.perService
}
