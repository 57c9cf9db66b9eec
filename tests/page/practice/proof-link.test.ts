import { expect, it } from 'vitest'
import { buildGradedRun } from '../../../src/page/lab/stores/run/request.ts'
import { linkToProof } from '../../../src/page/practice/defence/adapters/proof-link.ts'
import { checkResult, fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lab, lesson } from '../fakes.ts'

it.each([true, false])(
  '[DF14] a proof is replayed on the machines that it ran on (they differ: %s)',
  async (differ) => {
    const crash = { t: 5, step: 2, command: { type: 'crash', process: 'orders' } } as const
    const runtime = fakeRuntime({
      async check(_request, listener) {
        listener.result({ ...checkResult('trial', 'failed'), message: 'trial 0 ended: 0 1;' })
        listener.log('trial', 1, [{ seq: 0, process: '', kind: 'command', ...crash }])
        return { results: [], points: 0, pointsMax: 0, error: '' }
      },
    })
    const run = buildGradedRun('', lesson.start, lab, { seeds: [7], machinesDiffer: differ })
    const link = await linkToProof(lesson, { lesson, runtime, run }, [], fakeBrowser().tab().ports)
    expect(link).toMatchObject({ seed: 7, commands: [crash], until: 5 })
    expect(link.machinesDiffer ?? false).toBe(differ)
  },
)
