import { describe, expect, it } from 'vitest'
import { buildStarterFiles } from '../../../src/contract/milestones.ts'
import { TRIAL_LIMITS } from '../../../src/contract/review.ts'
import { loadLessons } from '../../../src/course/lesson/load.ts'
import { changedFiles, isChange } from '../../../src/course/review/changed-files.ts'
import { getTarget, listMoves } from '../../../src/course/review/moves.ts'
import { offeredFaults } from '../../../src/course/review/offered-faults.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { arrangeServices } from '../../../src/page/practice/trial/arrange.ts'
import { fromFields, toFields } from '../../../src/page/practice/trial/request-fields.ts'

const lessons = await loadLessons(ROOT)
const all = lessons.flatMap(({ lesson, reviews = [] }) =>
  reviews.map((review) => {
    const main = { ...buildStarterFiles(lesson), ...lesson.solution }
    const changes = changedFiles(main, review).flatMap(({ lines }) => lines.filter(isChange))
    return { ...review, lesson, main, changes }
  }),
)
type Pull = (typeof all)[number]
const hasBug = ({ bug }: Pull): boolean => bug !== undefined

it('[RV7] at least 100 reviews cover all parts, and about a third of them are correct', () => {
  expect(all.length).toBeGreaterThanOrEqual(100)
  for (const part of new Set(lessons.map(({ lesson }) => lesson.part.id))) {
    const kinds = all.filter(({ lesson }) => lesson.part.id === part).map(hasBug)
    expect(new Set(kinds), part).toEqual(new Set([true, false]))
  }
  expect(all.filter((one) => !hasBug(one)).length / all.length).toBeCloseTo(1 / 3, 1)
})

// `faultline check` runs the proofs, in the suites of the lessons.
it('[RV7] the page can express the proof of every bug', () => {
  for (const { bug, lesson, main, name } of all.filter(hasBug)) {
    const lab = readLab(main).lab!
    const services = lab.services.map((service) => service.name)
    const offered = listMoves(lesson.requests, offeredFaults(lesson.faults, lab), services).map(({ action }) => action)
    const waits = offered.flatMap((action) => (action.do === 'wait' ? action.seconds : [])).sort((a, b) => b - a)
    const clicksToWait = (seconds: number): number =>
      seconds === 0 ? 0 : 1 + clicksToWait(seconds - waits.find((one) => one <= seconds)!)
    let clicks = 0
    for (const action of bug!.proof) {
      if (action.do === 'wait') clicks += clicksToWait(action.seconds)
      else if (action.do === 'clear') clicks += bug!.proof.filter((one) => one.do === 'inject').length
      else clicks++
      if (action.do === 'send')
        expect(fromFields(toFields(action.request)), name).toEqual({ times: 1, ...action.request })
      if (action.do === 'kubectl') expect(lab.cluster, name).toBeDefined()
      if (action.do === 'inject' || action.do === 'restart') expect(offered, name).toContainEqual(action)
    }
    expect(clicks, name).toBeLessThanOrEqual(TRIAL_LIMITS.actions)
  }
})

it('[RV9] the course has ten puzzles, each with its own address and place, and a map with all its moves', () => {
  const puzzles = all.flatMap(({ puzzle, main }) => (puzzle ? { ...puzzle, main } : []))
  expect(new Set(puzzles.map(({ id }) => id)).size).toBe(10)
  expect(puzzles.map(({ order }) => order).sort((a, b) => a - b)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
  const layersOf = (id: string) => {
    const { main, moves } = puzzles.find((one) => one.id === id)!
    return arrangeServices({ lab: readLab(main).lab!, files: main, moves }).layers
  }
  for (const { id, moves } of puzzles)
    expect(layersOf(id).flat(), id).toEqual(expect.arrayContaining(moves.flatMap((move) => getTarget(move) ?? [])))
  expect(layersOf('charge-twice')).toEqual([['orders'], ['bank', 'warehouse']])
  expect(layersOf('free-teapot')).toEqual([['orders'], ['kafka'], ['billing'], ['prices']])
  expect(layersOf('too-busy')).toEqual([['orders']])
})

describe('[RV7] nothing but the code gives the answer away', () => {
  /** How often a bug scores higher than a correct change (the area under the ROC curve). Guessing gets 0.5. */
  function separation(pulls: Pull[], scoreOf: (pull: Pull) => number): number {
    const [bugs, correct] = [true, false].map((is) => pulls.filter((one) => hasBug(one) === is).map(scoreOf))
    const pairs = bugs!.flatMap((bug) => correct!.map((other) => (1 + Math.sign(bug - other)) / 2))
    return pairs.reduce((sum, one) => sum + one) / pairs.length
  }
  /** Two standard errors of that measure for a hundred reviews. */
  const CHANCE = 0.12

  /** Naive Bayes: scores a review by its words, having learnt from all the other reviews. */
  const byWords = (pulls: Pull[], textOf: (pull: Pull) => string) => {
    const words = new Map(
      pulls.map((one) => [
        one,
        new Set(
          textOf(one)
            .toLowerCase()
            .match(/[a-z]+/g),
        ),
      ]),
    )
    return (pull: Pull): number => {
      const others = pulls.filter((one) => one !== pull)
      const prior = others.filter(hasBug).length / others.length
      return [...words.get(pull)!].reduce((score, word) => {
        const using = others.filter((one) => words.get(one)!.has(word))
        const share = (using.filter(hasBug).length + 2 * prior) / (using.length + 2)
        return score + Math.log(share / (1 - share)) - Math.log(prior / (1 - prior))
      }, 0)
    }
  }

  const lines = ({ changes }: Pull, sign: string) => changes.filter((line) => line.sign === sign)
  const comments = (pull: Pull, sign: string) =>
    lines(pull, sign).flatMap(({ text }) => /(#|""").*/.exec(text)?.[0] ?? [])

  it.each<[string, (pull: Pull) => number]>([
    ['changed lines', ({ changes }) => changes.length],
    ['added lines', (pull) => lines(pull, '+').length],
    ['removed lines', (pull) => lines(pull, '-').length],
    ['lines gained', (pull) => lines(pull, '+').length - lines(pull, '-').length],
    ['places changed', ({ hunks }) => hunks.length],
    ['added comments', (pull) => comments(pull, '+').length],
    ['removed comments', (pull) => comments(pull, '-').length],
    ['letters in the title', ({ title }) => title.length],
    ['letters in the description', ({ description }) => description.length],
  ])('the number of %s', (_, scoreOf) => {
    expect(Math.abs(separation(all, scoreOf) - 0.5), `${separation(all, scoreOf)}`).toBeLessThan(CHANCE)
  })

  it.each<[string, (pull: Pull) => string]>([
    ['title', ({ title }) => title],
    ['description', ({ description }) => description],
    ['added comments', (pull) => comments(pull, '+').join(' ')],
  ])('the words of the %s', (_, textOf) => {
    expect(separation(all, byWords(all, textOf))).toBeLessThan(0.5 + CHANCE)
  })

  it('and these measures would notice if something did', () => {
    const told = all.map((one, i) => (hasBug(one) && i % 3 > 0 ? { ...one, title: `Quick: ${one.title}` } : one))
    const titleOf = ({ title }: Pull): string => title
    expect(separation(told, byWords(told, titleOf))).toBeGreaterThan(0.5 + CHANCE)
    expect(separation(all, (one) => one.changes.length * (hasBug(one) ? 2 : 1))).toBeGreaterThan(0.5 + CHANCE)
  })
})
