import { describe, expect, it } from 'vitest'
import type { CheckRequest, CheckResult, PlannedCheck } from '../../src/contract/grade.ts'
import type { HostMessage } from '../../src/contract/runtime.ts'
import { SharedCheck, type Judge } from '../../src/runtime/client/shared-check.ts'
import { CheckAssignment } from '../../src/runtime/client/check-assignment.ts'
import { checkResult } from '../page/ui/fake-runtime.ts'
import { PAIR, runRequest } from './labs.ts'

const plan = (ids: string, ...seeds: number[]): PlannedCheck[] =>
  seeds.flatMap((seed) => [...ids].map((id) => ({ id, seed, title: id, points: 1, hidden: false })))

describe('[G3] sharing the checks out', () => {
  it('keeps a judge to the seed of its lab, with those that failed last time first', () => {
    const planned = plan('abcd', 1, 2)
    const assignment = new CheckAssignment(planned, ['c'])
    assignment.join('one', 1)
    assignment.join('two', 2)
    const given = { one: '', two: '' }
    for (let i = 0; i < 4; i++)
      for (const judge of ['one', 'two'] as const) given[judge] += planned[assignment.next(judge)!]!.id
    expect(given).toEqual({ one: 'cabd', two: 'cabd' })
    expect(assignment.next('one')).toBeNull()
  })

  it('lets a judge help with another seed only where that is worth a boot, or nobody else is there', () => {
    const assignment = new CheckAssignment(plan('abcde', 1, 2), [])
    assignment.join('one', 1)
    assignment.join('two', 2)
    for (let i = 0; i < 5; i++) assignment.next('one')
    expect(assignment.next('one')).toBe(5)
    assignment.next('two')
    assignment.leave('one')
    assignment.join('three', 1)
    expect(assignment.next('three')).toBeNull()
    assignment.leave('two')
    expect(assignment.next('three')).toBe(7)
  })
})

/** A judge that the test controls. */
function seat(shared: SharedCheck) {
  const sent: HostMessage[] = []
  const judge: Judge = { post: (message) => sent.push(message), rest() {}, done() {} }
  const { message, failed } = shared.join(judge)
  const runId = ''
  return {
    failed,
    given: () => sent.flatMap((one) => (one.type === 'next' ? [one.place] : [])),
    collected: (planned: PlannedCheck[]) => message({ type: 'collected', runId, count: planned.length, planned }),
    ask: () => message({ type: 'next', runId }),
    result: (result: CheckResult) => message({ type: 'result', runId, result }),
    log: (id: string, seed: number) => message({ type: 'log', runId, id, seed, events: [] }),
  }
}

describe('[G3] judges side by side', () => {
  const request: CheckRequest = { run: runRequest(PAIR), checks: {}, seeds: [1, 2] }
  const planned = plan('ab', 1, 2)

  it("are ready before anybody asks, begin once somebody does, and give a verdict in pytest's order", async () => {
    const shared = new SharedCheck('', request, { hasWorld: false, isAwaited: true })
    const [one, two] = [seat(shared), seat(shared)]
    for (const judge of [one, two]) {
      judge.collected(planned)
      judge.ask()
    }
    expect([one.given(), two.given()]).toEqual([[], []])
    const verdict = shared.go({ result() {}, log() {} })
    expect([one.given(), two.given()]).toEqual([[0], [2]])
    two.result(checkResult('a', 'passed', 2))
    two.ask()
    two.result(checkResult('b', 'failed', 2))
    two.ask()
    one.result(checkResult('a', 'passed', 1))
    one.ask()
    one.result(checkResult('b', 'passed', 1))
    one.ask()
    expect((await verdict).results.map(({ id, seed }) => `${id}${seed}`)).toEqual(['a1', 'b1', 'a2', 'b2'])
    expect(await verdict).toMatchObject({ points: 2, pointsMax: 4, error: '' })
  })

  it('give no verdict before the last log, even if another judge asks in between', async () => {
    const shared = new SharedCheck('', request, { hasWorld: false, isAwaited: true })
    const [one, late] = [seat(shared), seat(shared)]
    const logs: string[] = []
    const atVerdict = shared.go({ result() {}, log: (id) => void logs.push(id) }).then(() => [...logs])
    one.collected(plan('a', 1))
    one.ask()
    one.result(checkResult('a', 'failed', 1))
    late.ask()
    await new Promise(setImmediate)
    one.log('a', 1)
    one.ask()
    expect(await atVerdict).toEqual(['a'])
  })

  it('lose nothing where one dies that had no check yet', async () => {
    const shared = new SharedCheck('', request, { hasWorld: false, isAwaited: true })
    const [one, two] = [seat(shared), seat(shared)]
    const verdict = shared.go({ result() {}, log() {} })
    two.failed('the sandbox stopped answering')
    one.collected(planned)
    one.ask()
    for (const [id, seed] of [
      ['a', 1],
      ['b', 1],
      ['a', 2],
      ['b', 2],
    ] as const) {
      one.result(checkResult(id, 'passed', seed))
      one.ask()
    }
    expect(await verdict).toMatchObject({ error: '', points: 4 })
  })

  it('lose one check where one of them dies: the others do the rest, and it is told', async () => {
    const shared = new SharedCheck('', request, { hasWorld: false, isAwaited: true })
    const [one, two] = [seat(shared), seat(shared)]
    const verdict = shared.go({ result() {}, log() {} })
    for (const judge of [one, two]) {
      judge.collected(planned)
      judge.ask()
    }
    for (const id of 'ab') {
      two.result(checkResult(id, 'passed', 2))
      two.ask()
    }
    one.failed('the sandbox stopped answering')
    two.result(checkResult('b', 'passed', 1))
    two.ask()
    expect(two.given()).toEqual([2, 3, 1, null])
    two.failed('')
    expect(await verdict).toMatchObject({
      error: 'the sandbox stopped answering',
      results: [{ id: 'b', seed: 1 }, { id: 'a' }, { id: 'b' }],
    })
  })
})
