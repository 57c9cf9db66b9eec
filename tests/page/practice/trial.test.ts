import { expect, it } from 'vitest'
import { TRIAL_LIMITS, type Action, type Move } from '../../../src/contract/review.ts'
import type { TrialResult } from '../../../src/page/practice/trial/stores/bench.ts'
import { createTrial } from '../../../src/page/practice/trial/stores/trial.ts'

const wait = (seconds: number): Move => ({ name: 'Wait', action: { do: 'wait', seconds } })

/** A bench whose runs end when the test says so. The evidence of a result lists its waits. */
function open() {
  const runs: { waits: string; end(error?: Error): Promise<void> }[] = []
  const run = (actions: readonly Action[]) => {
    const { promise, resolve, reject } = Promise.withResolvers<TrialResult>()
    const waits = actions.map((action) => (action.do === 'wait' ? action.seconds : '')).join()
    const end = async (error?: Error) => {
      if (error) reject(error)
      else resolve({ outcome: { steps: [], evidence: waits } })
      await promise.catch(() => {})
    }
    runs.push({ waits, end })
    return promise
  }
  const trial = createTrial({ run, maxMoves: TRIAL_LIMITS.actions })
  const shown = () => trial.getState().result?.outcome.evidence
  return { ...trial.getState(), state: () => trial.getState(), runs, shown }
}

it('[RV8] moves made during a run share the next one, and undoing needs none', async () => {
  const { make, replace, state, runs, shown } = open()
  for (const seconds of [1, 2, 3]) make(wait(seconds))
  expect(runs).toHaveLength(1)
  await runs[0]!.end()
  expect([shown(), state().isSettled]).toEqual(['1', false])
  await runs[1]!.end()
  expect([shown(), state().isSettled]).toEqual(['1,2,3', true])
  replace([wait(1)])
  expect([shown(), state().isSettled, runs.length]).toEqual(['1', true, 2])
})

it('[RV8] neither the result nor the failure of an abandoned run is shown', async () => {
  const { make, replace, state, runs, shown } = open()
  make(wait(1))
  replace([wait(2)])
  await runs[0]!.end()
  expect(shown()).toBeUndefined()
  replace([wait(3)])
  await runs[1]!.end(new Error('Lost.'))
  await runs[2]!.end()
  expect([shown(), state().problem]).toEqual(['3', ''])
})

it('[RV8] a failed run says why, and can be repeated', async () => {
  const { make, replace, state, runs, shown } = open()
  make(wait(1))
  await runs[0]!.end(new Error('No sandbox.'))
  expect([state().problem, runs.length]).toEqual(['No sandbox.', 1])
  replace(state().made)
  await runs[1]!.end()
  expect([shown(), state().problem]).toEqual(['1', ''])
})

it('[RV8] a move waits for the run that prepares the lab, even if that fails', async () => {
  const { prepare, make, state, runs } = open()
  prepare()
  make(wait(1))
  expect(runs).toHaveLength(1)
  await runs[0]!.end(new Error('Lost.'))
  expect([runs[1]!.waits, state().problem]).toEqual(['1', ''])
})

it('[RV8] the number of moves is limited', () => {
  const { make, state } = open()
  for (let i = 0; i <= TRIAL_LIMITS.actions; i++) make(wait(1))
  expect(state().made).toHaveLength(TRIAL_LIMITS.actions)
})
