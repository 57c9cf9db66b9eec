import { expect, it } from 'vitest'
import { withoutSolution } from '../../../src/course/lesson/hide-solutions.ts'
import { puzzleOfferOf } from '../../../src/course/lesson/page-modules.ts'
import { listPuzzles } from '../../../src/course/review/list-puzzles.ts'
import { buildSolutionPath, readSolution } from '../../../src/course/review/puzzle-link.ts'
import { lessonFiles, only, parse } from './helpers.ts'

const DIFF = '--- a/orders/main.py\n+++ b/orders/main.py\n@@\n-solution = 1\n+top = 0\n+solution = 2\n+bottom = 3\n'
const BUG = "bug: {lines: ['+solution = 2'], proof: [wait: 1]}\n"
const YAML = `title: T
description: D
verdict: V
${BUG}puzzle:
  id: twice
  order: 1
  goal: Make it two.
  story: It is one.
  moves:
    Order: {send: create-an-order}
    Slow down: {inject: slow-payments}
  solution: [Slow down, Order, Slow down]
  hints: [Look.]
  from: top
  until: bottom
  line: solution
  explanation: It was two.
`
const filesOf = (yaml = YAML) =>
  lessonFiles({
    'reviews/tidy/review.yaml': yaml,
    'reviews/tidy/change.diff': DIFF,
    'reviews/tidy/tests.py': 'def test_it(lab): ...\n',
    'reviews/tidy/goal.py': 'def reached(lab, responses): ...\n',
  })
const loaded = parse(filesOf())
const puzzle = loaded.reviews![0]!.puzzle!

it('[RV9] a puzzle has moves, a solution in which a repeated fault is cleared, and lines to read', () => {
  expect(loaded.problems).toEqual([])
  expect(puzzle.solution.map(({ action }) => action)).toMatchObject([
    { do: 'inject', fault: { name: 'Slow down' } },
    { do: 'send' },
    { do: 'clear', fault: 'Slow down' },
  ])
  const { line } = puzzle.code
  expect(puzzle.code).toEqual({ path: 'orders/main.py', first: line - 1, last: line, line })
})

it.each<[string, string, number, string]>([
  ['create-an-order', 'nothing', 11, 'there is no request nothing'],
  ['inject: slow-payments', 'clear: faults', 12, 'a move cannot clear faults'],
  ['Order, Slow down]', 'Pay]', 13, 'there is no move Pay'],
  ['line: solution', 'line: other', 17, '0 lines of the changed code begin with "other"'],
  ['from: top', 'from: bottom', 17, 'would not see this line'],
  [BUG, '', 4, 'a correct change cannot be a puzzle'],
])('[RV9] "%s" as "%s" is reported with its line', (right, wrong, line, message) => {
  expect(only(parse(filesOf(YAML.replace(right, wrong))))).toMatchObject({
    file: 'reviews/tidy/review.yaml',
    line,
    message: expect.stringContaining(message),
  })
})

it.each(['tests.py', 'goal.py'])('[RV9] a puzzle needs %s', (name) => {
  const { [`reviews/tidy/${name}`]: _gone, ...files } = filesOf()
  expect(only(parse(files)).message).toBe(`the puzzle has no ${name}`)
})

it('[RV9] a milestone cannot have a puzzle', () => {
  const files = filesOf()
  const text = (files['lesson.md'] as string).replace('---\n', '---\nproject: true\n')
  expect(only(parse({ ...files, 'lesson.md': text })).message).toBe('a milestone cannot have a puzzle')
})

it('[RV9] a site without solutions offers no puzzle', () => {
  expect(puzzleOfferOf([loaded])).toEqual({ count: 1, id: 'twice', goal: 'Make it two.' })
  expect(puzzleOfferOf([withoutSolution(loaded)])).toBeUndefined()
})

it('[RV9] puzzles are listed in their order, each under its own address', () => {
  const later = parse(filesOf(YAML.replace('order: 1', 'order: 2'))).reviews!
  const listed = listPuzzles({ a: later, b: loaded.reviews! })
  expect(listed.map((one) => `${one.lessonId} ${one.puzzle.id}`)).toEqual(['b twice.2', 'a twice'])
})

it('[RV12] a link holds only moves that the puzzle offers, whatever their order in it', () => {
  const text = buildSolutionPath(puzzle, puzzle.solution).replace('/puzzles/twice/', '')
  expect(readSolution({ ...puzzle, moves: puzzle.moves.toReversed() }, text)).toEqual(puzzle.solution)
  for (const wrong of ['', text.slice(0, -1), `${text}-`, '<b>x</b>', 'constructor', Array(7).fill(text).join('-')])
    expect(readSolution(puzzle, wrong), wrong).toBeNull()
})
