import { fileURLToPath } from 'node:url'
import { describe, expect, it, vi } from 'vitest'
import { judgeSpec } from '../../src/checks/grade/judge-process.ts'
import { installPlatform } from '../../src/process/virtual-clocks.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { readImage } from '../../src/process/read-image.ts'
import { Judges } from '../../src/runtime/engine/judge-cache.ts'

vi.setConfig({ testTimeout: 90_000 })

const IMAGE = fileURLToPath(new URL('../../public/sandbox', import.meta.url))
const judges = new Judges(new MachinePool(await readImage(IMAGE), { base: `${IMAGE}/` }), installPlatform())

/** Runs these checks in a judge, and returns their results and its exit code. The lab responds with `status`. */
async function judged(
  source: string,
  status = 200,
): Promise<{ asked: string[]; results: Record<string, string>; code: number }> {
  const spec = judgeSpec({
    run: {
      runId: 'x',
      files: {},
      lab: { name: 'x', services: [] },
      seed: 1,
      epoch: 0,
      commands: [],
      limits: {},
    } as never,
    checks: { 'checks/test_it.py': source },
    seeds: [1, 2],
  })
  const asked: string[] = []
  const results: Record<string, string> = {}
  const { code } = await judges.run(
    spec,
    async (text) => {
      const { op, id, seed, outcome, message } = JSON.parse(text) as Record<string, string>
      asked.push(op!)
      if (op === 'finished') results[`${id!.split('::')[1]!}@${seed}`] = `${outcome} ${message}`.trim()
      if (op === 'open') return '{"now": 1, "problem": "", "log": []}'
      return op === 'send'
        ? JSON.stringify({ now: 2, responses: [{ status, headers: [], text: '', elapsed: 1, error: '', seq: 1 }] })
        : '{}'
    },
    () => {},
  )
  return { asked, results, code }
}

describe('[G10] a judge like the one before', () => {
  it('begins where that had collected the checks, and says the same', async () => {
    const source = `
import itertools, random, uuid
import pytest

numbers = itertools.count(1)

@pytest.fixture(scope="module")
def shared():
    return []

def test_keeps_count(lab, shared):
    shared.append(next(numbers))
    assert False, f"{shared} {random.random()} {uuid.uuid4()}"

def test_asks(lab):
    assert lab.get("http://web/").status == 200, "not well"
`
    const first = await judged(source)
    expect(first.results).toMatchObject({ 'test_asks@1': 'passed', 'test_asks@2': 'passed' })
    expect(first.results['test_keeps_count@2']).toMatch(/^failed \[1, 2\] 0\.\d+ /)
    const second = await judged(source)
    expect(first.asked.filter((op) => op === 'ready')).toHaveLength(1)
    expect(second).toEqual({ ...first, asked: first.asked.filter((op) => op !== 'ready') })
    // The checks still have results of their own.
    expect((await judged(source, 500)).results).toEqual({
      ...first.results,
      'test_asks@1': 'failed not well',
      'test_asks@2': 'failed not well',
    })
    expect((await judged(source.replace('not well', 'ill'), 500)).results).toMatchObject({
      'test_asks@1': 'failed ill',
    })
  })

  it('ends as pytest does where a check ends the session', async () => {
    const source = 'import pytest\ndef test_one(lab):\n    pytest.exit("enough")\ndef test_two(lab): pass\n'
    const first = await judged(source)
    expect(first.code).toBe(2)
    expect(await judged(source)).toEqual({ ...first, asked: first.asked.filter((op) => op !== 'ready') })
  })
})
