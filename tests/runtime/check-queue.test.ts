import { describe, expect, it } from 'vitest'
import type { CheckRequest, CheckResult, PlannedCheck } from '../../src/contract/grade.ts'
import { TOO_BUSY } from '../../src/contract/machine-failure.ts'
import type { CheckListener } from '../../src/contract/runtime.ts'
import { CheckQueue } from '../../src/runtime/client/check-queue.ts'
import { CheckAssignment } from '../../src/runtime/client/check-assignment.ts'
import { checkResult } from '../page/fake-runtime.ts'
import { PAIR, runRequest } from './labs.ts'

const plan = (ids: string, ...seeds: number[]): PlannedCheck[] =>
  seeds.flatMap((seed) => [...ids].map((id) => ({ id, seed, title: id, points: 1, hidden: false })))

describe('[G3] sharing the checks out', () => {
  it('keeps a judge to the seed of its lab, with those that failed last time first', () => {
    const planned = plan('abcd', 1, 2)
    const assignment = new CheckAssignment(planned, { first: ['c'] })
    assignment.join('one', 1)
    assignment.join('two', 2)
    const given = { one: '', two: '' }
    for (let i = 0; i < 4; i++)
      for (const judge of ['one', 'two'] as const) given[judge] += planned[assignment.next(judge)!]!.id
    expect(given).toEqual({ one: 'cabd', two: 'cabd' })
    expect(assignment.next('one')).toBeNull()
  })

  it('[G48] runs earlier failures, then the step, the other checks, inherited ones and further seeds', () => {
    const planned = plan('abcdef', 1, 2)
    const assignment = new CheckAssignment(planned, { first: ['d', 'f'], early: ['e', 'f'], late: ['a'] })
    assignment.join('one', 1)
    const given = planned.map(() => planned[assignment.next('one')!]!)
    expect(given.map(({ id, seed }) => id + seed).join(' ')).toBe('f1 d1 e1 b1 c1 a1 f2 d2 e2 b2 c2 a2')
  })

  it('lets a judge help with another seed only where that is worth a boot, or nobody else is there', () => {
    const assignment = new CheckAssignment(plan('abcde', 1, 2), {})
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
function addJudge(queue: CheckQueue) {
  const given: (number | null | 'dismissed')[] = []
  let booted = 0
  const { message, failed } = queue.join({
    start: (_request, seed) => (booted = seed),
    assign: (place) => given.push(place),
    dismiss: () => given.push('dismissed'),
  })
  const runId = ''
  return {
    failed,
    booted,
    given: () => given,
    collected: (planned: PlannedCheck[]) => message({ type: 'collected', runId, count: planned.length, planned }),
    ask: () => message({ type: 'next', runId }),
    result: (result: CheckResult) => message({ type: 'result', runId, result }),
    log: (id: string, seed: number) => message({ type: 'log', runId, id, seed, events: [] }),
  }
}

const request: CheckRequest = { run: runRequest(PAIR), checks: {}, seeds: [1, 2] }
const planned = plan('ab', 1, 2)

function openQueue(idleJudges = 0, order = {}): CheckQueue {
  const queue = new CheckQueue({ ...request, ...order })
  queue.setIdleJudges(idleJudges)
  return queue
}

const wait = (queue: CheckQueue, listener: Partial<CheckListener> = {}, names?: string[]) =>
  queue.wait({ names, listener: { result() {}, log() {}, ...listener }, findJudges: async () => {} })

describe('[G3] judges side by side', () => {
  it("are ready before anybody asks, begin once somebody does, and give a verdict in pytest's order", async () => {
    const queue = openQueue()
    const [one, two] = [addJudge(queue), addJudge(queue)]
    for (const judge of [one, two]) {
      judge.collected(planned)
      judge.ask()
    }
    expect([one.given(), two.given()]).toEqual([[], []])
    const verdict = wait(queue)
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
    const queue = openQueue()
    const [one, late] = [addJudge(queue), addJudge(queue)]
    const logs: string[] = []
    const atVerdict = wait(queue, { log: (id) => void logs.push(id) }).then(() => [...logs])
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
    const queue = openQueue()
    const [one, two] = [addJudge(queue), addJudge(queue)]
    const verdict = wait(queue)
    two.failed('the sandbox stopped answering', 'hung')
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
    const queue = openQueue()
    const [one, two] = [addJudge(queue), addJudge(queue)]
    const verdict = wait(queue)
    for (const judge of [one, two]) {
      judge.collected(planned)
      judge.ask()
    }
    for (const id of 'ab') {
      two.result(checkResult(id, 'passed', 2))
      two.ask()
    }
    one.failed('the sandbox stopped answering', 'hung')
    two.result(checkResult('b', 'passed', 1))
    two.ask()
    expect(two.given()).toEqual([2, 3, 1, 'dismissed'])
    expect(await verdict).toMatchObject({
      error: 'the sandbox stopped answering',
      results: [{ id: 'b', seed: 1 }, { id: 'a' }, { id: 'b' }],
    })
  })
})

describe('[G4] checks that run ahead', () => {
  function addReadyJudge(queue: CheckQueue) {
    const judge = addJudge(queue)
    judge.collected(planned)
    judge.ask()
    const finish = (outcome: CheckResult['outcome'] = 'passed'): void => {
      const { id, seed } = planned[judge.given().at(-1) as number]!
      judge.result(checkResult(id, outcome, seed))
      if (outcome === 'failed') judge.log(id, seed)
      judge.ask()
    }
    return { ...judge, finish }
  }

  it('keep their results and logs for whoever asks, and need no judge then', async () => {
    const queue = openQueue(1)
    const judge = addReadyJudge(queue)
    for (const outcome of ['failed', 'passed', 'passed', 'passed'] as const) judge.finish(outcome)
    expect(judge.given()).toEqual([0, 1, 2, 3, 'dismissed'])
    const heard: string[] = []
    const verdict = await wait(queue, {
      collected: (count) => heard.push(`${count} runs`),
      result: ({ id, seed }) => heard.push(id + seed),
      log: (id, seed) => heard.push(`log of ${id}${seed}`),
    })
    expect(heard).toEqual(['4 runs', 'a1', 'log of a1', 'b1', 'a2', 'b2'])
    expect(verdict).toMatchObject({ points: 2, pointsMax: 4, error: '' })
  })

  it('use no more judges than allowed until somebody waits', () => {
    const queue = openQueue(1)
    const [one, two] = [addReadyJudge(queue), addReadyJudge(queue)]
    expect([one.given(), two.given()]).toEqual([[0], []])
    void wait(queue)
    expect(two.given()).toEqual([2])
  })

  it('give way to a step on all its seeds, and go on afterwards', async () => {
    const queue = openQueue(1)
    const judge = addReadyJudge(queue)
    const verdict = wait(queue, {}, ['a'])
    judge.finish()
    judge.finish()
    expect((await verdict).results.map(({ id, seed }) => id + seed)).toEqual(['a1', 'a2'])
    expect(judge.given()).toEqual([0, 2, 3])
  })

  it('repeat an interrupted check, and ignore what its judge still says', async () => {
    const queue = openQueue(1)
    const first = addReadyJudge(queue)
    first.finish()
    queue.setIdleJudges(null)
    first.result(checkResult('b', 'failed', 1))
    first.ask()
    expect(first.given()).toEqual([0, 1, 'dismissed'])
    const verdict = wait(queue)
    const second = addReadyJudge(queue)
    for (let i = 0; i < 3; i++) second.finish()
    expect(second.given()).toEqual([1, 2, 3, 'dismissed'])
    expect(await verdict).toMatchObject({ points: 4, error: '' })
  })

  it('cost a step nothing if their judge dies in another check', async () => {
    const queue = openQueue(1)
    const first = addReadyJudge(queue)
    let second!: ReturnType<typeof addReadyJudge>
    const verdict = queue.wait({
      names: ['b'],
      listener: { result() {}, log() {} },
      findJudges: async () => (second = addReadyJudge(queue)),
    })
    first.failed('the sandbox stopped answering', 'hung')
    second.finish()
    second.finish()
    expect(await verdict).toMatchObject({ points: 2, error: '' })
  })

  it('[G48] begin with the seed on which a check has failed', () => {
    const queue = openQueue(1, { firstSeed: 2 })
    expect([addJudge(queue).booted, addJudge(queue).booted]).toEqual([2, 1])
  })

  it('say so if no check has the name that is asked for', async () => {
    const queue = openQueue()
    addReadyJudge(queue)
    expect(await wait(queue, {}, ['c'])).toMatchObject({ error: 'no check is called c' })
  })
})

it('[K32] a check whose engine was starved is repeated once, and then the verdict says that the computer is busy', async () => {
  const queue = new CheckQueue({ run: runRequest(PAIR), checks: {}, seeds: [1] })
  const judges: ReturnType<CheckQueue['join']>[] = []
  const findJudges = async (): Promise<void> => void judges.push(queue.join({ start() {}, assign() {}, dismiss() {} }))
  const verdict = queue.wait({ listener: { result() {}, log() {} }, findJudges })
  judges[0]!.failed(TOO_BUSY, 'busy')
  expect(judges).toHaveLength(2)
  judges[1]!.failed(TOO_BUSY, 'busy')
  expect([(await verdict).error, judges.length]).toEqual([TOO_BUSY, 2])
})

it.each([
  ['busy', false, 2],
  ['hung', false, 1],
  ['crashed', false, 1],
  ['hung', true, 2],
] as const)('[K32] the kind of failure decides on a retry (%s, behind another judge: %s)', (kind, isBehind, count) => {
  const queue = new CheckQueue(request)
  const judges: ReturnType<CheckQueue['join']>[] = []
  const judge = { start() {}, assign() {}, dismiss() {}, isBehindAnother: () => isBehind }
  const findJudges = async (): Promise<void> => void judges.push(queue.join(judge))
  void queue.wait({ listener: { result() {}, log() {} }, findJudges })
  judges[0]!.failed('any words', kind)
  expect(judges).toHaveLength(count)
})
