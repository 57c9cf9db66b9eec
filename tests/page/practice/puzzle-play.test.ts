import { expect, it } from 'vitest'
import type { Action, Move } from '../../../src/contract/review.ts'
import { playPuzzle } from '../../../src/page/practice/puzzles/stores/puzzle-play.ts'
import { settle } from '../fakes.ts'

const wait = (seconds: number): Move => ({ name: `Wait ${seconds} s`, action: { do: 'wait', seconds } })

/** Any moves with a wait of 5 s reach the goal. */
async function run(actions: readonly Action[]) {
  const isWon = actions.some((action) => action.do === 'wait' && action.seconds === 5)
  return { outcome: { steps: [], evidence: isWon ? 'It shows.' : '' } }
}

function open(solved = new Set<string>()) {
  const puzzles = { isSolved: (id: string) => solved.has(id), markSolved: (id: string) => void solved.add(id) }
  const play = playPuzzle('one', { run, maxMoves: 10 }, puzzles).getState
  return { solved, play, trial: play().trial.getState }
}

it('[RV16] a solution ends with the winning move, however fast the others follow', async () => {
  const { solved, play, trial } = open()
  for (const seconds of [1, 5, 1, 30]) trial().make(wait(seconds))
  await settle()
  expect(trial()).toMatchObject({ made: [wait(1), wait(5)], isSettled: true })
  expect([play().wasSolved, open(solved).play().wasSolved]).toEqual([false, true])
})

it('[RV16] watching a solution, undoing its last move and making that again solves nothing', async () => {
  const { solved, play, trial } = open()
  play().watch([wait(1), wait(5)])
  await settle()
  trial().replace([wait(1)])
  trial().make(wait(5))
  await settle()
  expect([trial().result?.outcome.evidence, play().hasWatched, solved.size]).toEqual(['It shows.', true, 0])
})
