import type { Change } from './changes.ts'
import { placeText, type Line, type Sources } from './learner-sources.ts'
import { getVisitedLine, isIdle, type Visit } from './visits.ts'

/** What a process did around the moment at which it was spared. */
export interface Around {
  visits: Visit[]
  /** The place of that moment among the observations. */
  index: number
  /** The changes that were made despite the crash, and those that it prevented. */
  made: Change[]
  prevented: Change[]
}

/** The work that a crash has interrupted. */
export interface Interruption {
  /** The line that last changed something for good, if it belongs to that work. */
  after: { line: Line; change: Change } | undefined
  before: Line
  /** Whether `before` had begun. */
  hasBegun: boolean
  /** Of the two lines, the later one that was reached, and the visit during which that was. */
  reached: { line: Line; visit: Visit } | undefined
}

const LOOP = /^\s*(while|(async )?for) /

/**
 * [G60] Finds the two lines between which a crash did its harm: the last change that was made, and the first that was
 * prevented. A loop that only polls changes nothing, so it is never named.
 */
export function findInterruption(around: Around, sources: Sources): Interruption | undefined {
  const { visits, index, prevented } = around
  const unfinished = new Set(prevented.map(({ visit }) => visit))
  // A commit is several writes, and counts only with its last.
  const made = around.made.filter(({ visit }) => !unfinished.has(visit)).toReversed()
  const follow = (candidates: (done: Visit) => Visit | undefined): Interruption | undefined => {
    for (const change of made) {
      const next = candidates(change.visit)
      const depth = next && findCommonDepth(change.visit, next, visits, sources)
      if (next && depth !== undefined) return describe(around, change, next, depth)
    }
    return undefined
  }
  const inSameTask = follow((done) => [...unfinished].find(({ task }) => task === done.task))
  if (inSameTask) return inSameTask

  // One task may have left its work to another, in memory.
  const [first] = unfinished
  if (first) {
    const isOther = made[0] && placeText(getVisitedLine(made[0].visit)) !== placeText(getVisitedLine(first))
    return describe(around, isOther && made[0]!.visit.task !== first.task ? made[0] : undefined, first)
  }
  // A fault may keep the next change from ever being made.
  return follow((done) =>
    visits.find(
      (one) => one.task === done.task && one.to.index > index && one.to.t > one.from.t && one !== done && !isIdle(one),
    ),
  )
}

/**
 * The depth at which two stacks of a task part, which is in the function that has led to both. Undefined if they belong
 * to different rounds of a loop, and so to different work.
 */
function findCommonDepth(a: Visit, b: Visit, visits: Visit[], sources: Sources): number | undefined {
  const depth = a.stack.findIndex((line, i) => !b.stack[i] || placeText(line) !== placeText(b.stack[i]))
  if (depth < 0 || !b.stack[depth]) return undefined
  const [ofA, ofB] = [a, b].map(({ stack }) => [stack[depth]!, ...sources.blocksAround(stack[depth]!)].map(placeText))
  const [from, to] = [a.from.index, b.from.index].sort((x, y) => x - y) as [number, number]
  const beginsRound = ({ stack }: Visit): boolean => {
    const line = stack[depth]
    return !line || (LOOP.test(line.text) && [ofA!, ofB!].every((blocks) => blocks.includes(placeText(line))))
  }
  const between = visits.filter((one) => one.task === a.task && one.from.index > from && one.from.index <= to)
  return between.some(beginsRound) ? undefined : depth
}

/** Without a `depth`, the innermost lines are named. */
function describe({ visits, index }: Around, change: Change | undefined, next: Visit, depth = -1): Interruption {
  const after = change && { line: change.visit.stack.at(depth)!, change }
  const before = next.stack.at(depth)!
  const current = visits.findLast(({ task, from }) => task === next.task && from.index < index)
  const isInside = current?.stack.some((line) => placeText(line) === placeText(before))
  const visit = next.from.index < index ? next : isInside ? current : undefined
  const reached = visit ? { line: before, visit } : after && { line: after.line, visit: after.change.visit }
  return { after, before, hasBegun: visit !== undefined, reached }
}
