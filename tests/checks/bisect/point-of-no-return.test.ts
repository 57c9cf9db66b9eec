import { describe, expect, it, vi } from 'vitest'
import { Steering } from '../../../src/checks/bisect/counterfactuals.ts'
import { bisectBranch } from '../../../src/checks/bisect/failed-branch.ts'
import { lastSuccess } from '../../../src/checks/bisect/last-success.ts'
import type { Scenario } from '../../../src/checks/scenario/scenario.ts'
import type { Schedule } from '../../../src/checks/scenario/schedule.ts'
import type { Bounds } from '../../../src/checks/bisect/point-of-no-return.ts'
import { pointOfNoReturnText } from '../../../src/views/reducers/index.ts'
import { factoryOf, makeWorld } from '../../kernel/fake-process.ts'
import { exploreLab, LAB, SCENARIO, scripts } from '../explore/lost-event.ts'

/** Returns the schedule of the branch that loses an event between the mark and the crash. */
async function lostEvent(): Promise<Schedule> {
  const { failing } = await exploreLab()
  return failing.find(({ deviations }) => deviations.some(({ words }) => words.includes('sent PUT /published')))!
    .schedule
}

function bisect(
  schedule: Schedule,
  {
    sound = false,
    scenario = {},
    bounds = {},
  }: { sound?: boolean; scenario?: Partial<Scenario>; bounds?: Partial<Bounds> } = {},
) {
  const boot = async () => {
    const world = makeWorld({ scripts: {}, lab: LAB, factory: factoryOf(scripts(sound)) })
    await world.boot()
    await world.runUntil(1e9)
    return { world, problem: null }
  }
  return bisectBranch({ lab: LAB, scenario: { ...SCENARIO, ...scenario }, boot }, schedule, {
    most: 150,
    isOver: () => false,
    tell: () => {},
    ...bounds,
  })
}

describe('the point of no return', () => {
  it('[E9] of a lost event is the mark that overtook it, and it says what would have been in time', async () => {
    const found = await bisect(await lostEvent())
    expect(found).toMatchObject({
      outcome: 'found',
      remedy: 'message',
      isWhole: true,
      moment: { message: { from: 'orders', to: 'store', line: 'PUT /published' } },
    })
    expect(pointOfNoReturnText(found)).toBe(
      'At 1.002 s store received PUT /published from orders. That message arrived too early: 498 ms later, after GET /unpublished from orders, it would have done no harm.',
    )
  })

  it('[E9] is the same each time', async () => {
    const schedule = await lostEvent()
    expect(await bisect(schedule)).toEqual(await bisect(schedule))
  })

  it('[E9] is in no moment where nothing saves the run from the start: the cause is in the code', async () => {
    const invariants = [
      { name: 'never', request: { method: 'GET', url: 'http://shipping:8000/', headers: [], body: '' }, status: 418 },
    ]
    const found = await bisect((await exploreLab({ scenario: { invariants } })).failing[0]!.schedule, {
      scenario: { invariants },
    })
    expect(found).toMatchObject({ outcome: 'never', moment: null, isWhole: true })
    expect(pointOfNoReturnText(found)).toMatch(
      /^No other timing makes the check pass: .* The cause is in the code, whatever the order of events\.$/,
    )
  })

  it('[E9] says so if the run does not fail again', async () => {
    const found = await bisect(await lostEvent(), { sound: true })
    expect(found).toMatchObject({ outcome: 'passes', runs: 1 })
    expect(pointOfNoReturnText(found)).toContain('The check passed when it was rerun')
  })

  it('[E9] keeps to its limits, and says that they ended it', async () => {
    const schedule = await lostEvent()
    const tell = vi.fn()
    const few = await bisect(schedule, { bounds: { most: 3, tell } })
    expect(few).toMatchObject({ runs: 3, isWhole: false })
    expect(tell.mock.calls.flat()).toEqual([1, 2, 3])
    expect(pointOfNoReturnText(few)).toContain('The search reached its limit')
    let runs = 0
    const cancelled = await bisect(schedule, {
      bounds: {
        tell: (n) => {
          runs = n
        },
        isOver: () => runs >= 2,
      },
    })
    expect(cancelled).toMatchObject({ runs: 2, isWhole: false })
  })

  it('[E9] does not go on through crash points to which the failed run never came', async () => {
    const world = makeWorld({ scripts: {}, lab: LAB, factory: factoryOf(scripts(false)) })
    const steering = new Steering(() => false)
    steering.attach(world)
    await world.boot()
    const arm = (...points: number[]) => {
      for (const nth of points)
        world.apply({
          type: 'arm',
          id: `step ${nth}`,
          spec: { type: 'crash', at: 'step', nth },
          scope: { to: 'orders' },
        })
      return world.state.faults.map(({ id }) => id)
    }
    steering.begin(null)
    expect(steering.lastCrashPoint).toBeNull()
    expect(arm(1, 2)).toEqual(['step 1', 'step 2'])
    expect(steering.lastCrashPoint).toBe(world.steps)
    steering.begin({ position: world.steps, way: { kind: 'order', seed: 1 } })
    expect(arm(1, 2, 3, 4)).toEqual(['step 1', 'step 2'])
    steering.begin(null)
  })

  it.each([
    [10, 10],
    [10, 7],
    [10, 1],
    [1, 1],
    [1, 0],
    [1000, 0],
    [1000, 517],
  ])('halves its way: of %i places the first %i succeed', async (count, good) => {
    const succeeds = vi.fn(async (place: number) => place < good)
    expect(await lastSuccess(count, succeeds)).toBe(good - 1)
    expect(succeeds.mock.calls.length).toBeLessThanOrEqual(2 * Math.ceil(Math.log2(count + 1)) + 1)
  })
})
