import { getFileText, type Files } from '../../contract/files.ts'
import type { Move, Puzzle } from '../../contract/review.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { addMove } from '../review/moves.ts'
import { actionOf, type Offers } from './review-actions.ts'
import type { WrittenAction, WrittenPuzzle } from './review-schema.ts'
import { WrongCondition } from './step-conditions.ts'

export const PUZZLE_FILES = ['tests.py', 'goal.py']

interface Context {
  /** The review's folder. */
  files: Files
  /** The texts of the changed files, with the change. */
  changed: Record<string, string>
  offers: Offers
}

/** `path`: the keys below `puzzle`. */
type Report = (path: (string | number)[], message: string, help: string) => null

/** [RV9] Reads the key `puzzle` of a review.yaml. Returns null if it has reported a mistake. */
export function readPuzzle(written: WrittenPuzzle, { files, changed, offers }: Context, report: Report): Puzzle | null {
  const [tests, judge] = PUZZLE_FILES.map((file) => getFileText(files, file))
  if (tests === undefined)
    return report([], 'the puzzle has no tests.py', 'Add it, with checks that the service passes despite its bug.')
  if (judge === undefined)
    return report([], 'the puzzle has no goal.py', 'Add it, with a function `reached(lab, responses)`.')

  const moves: Move[] = []
  for (const [name, step] of Object.entries(written.moves)) {
    try {
      moves.push(readMove(name, step, offers))
    } catch (error) {
      if (!(error instanceof WrongCondition)) throw error
      return report(['moves', name], error.message, error.help)
    }
  }
  let solution: Move[] = []
  for (const [i, name] of written.solution.entries()) {
    const move = moves.find((one) => one.name === name)
    const help = `There are: ${formatCodeList(Object.keys(written.moves))}.`
    if (move === undefined) return report(['solution', i], `there is no move ${name}`, help)
    solution = addMove(solution, move)
  }
  const code = locateCode(written, changed, report)
  const { id, order, featured: isFeatured, goal, story, hints, explanation } = written
  return code && { id, order, isFeatured, goal, story, hints, explanation, moves, solution, code, tests, judge }
}

/** Throws a WrongCondition. */
function readMove(name: string, step: WrittenAction, offers: Offers): Move {
  const action = actionOf(step, offers)
  if (action.do === 'clear')
    throw new WrongCondition('a move cannot clear faults in a puzzle', "Remove it: a fault's button clears it.")
  return { name, action: action.do === 'inject' ? { ...action, fault: { ...action.fault, name } } : action }
}

function locateCode(written: WrittenPuzzle, changed: Context['changed'], report: Report): Puzzle['code'] | null {
  const all = Object.entries(changed).flatMap(([path, text]) =>
    text
      .trimEnd()
      .split('\n')
      .map((line, i) => ({ path, number: i + 1, text: line.trim() })),
  )
  const find = (key: 'line' | 'from' | 'until', lines: typeof all) => {
    const found = lines.filter(({ text }) => text.startsWith(written[key]!))
    if (found.length === 1) return found[0]!
    const message = `${found.length} lines of the changed code begin with "${written[key]}"`
    return report([key], message, 'Copy enough of one line, without its indentation, to make it unique.')
  }
  const guilty = find('line', all)
  if (guilty === null) return null
  const lines = all.filter(({ path }) => path === guilty.path)
  const from = written.from === undefined ? { number: 1 } : find('from', lines)
  const until = written.until === undefined ? { number: lines.length + 1 } : find('until', lines)
  if (from === null || until === null) return null
  if (guilty.number < from.number || guilty.number >= until.number)
    return report(['line'], 'visitors would not see this line', 'Choose `from` above it, and `until` below it.')
  const last = lines.findLast(({ number, text }) => number < until.number && text !== '')!.number
  return { path: guilty.path, first: from.number, last, line: guilty.number }
}
