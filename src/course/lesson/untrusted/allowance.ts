import { formatThousands } from '../../../contract/limits.ts'
import type { SourceProblem } from '../../../contract/lab.ts'
import { inUnits } from './limits.ts'

/** A lesson exceeds a limit, so that reading it ends at once. */
export class LessonTooLarge extends Error {
  readonly problems: SourceProblem[]

  constructor(problems: SourceProblem[]) {
    super(problems[0]?.message)
    this.problems = problems
  }
}

export interface Place {
  file: string
  line: number
}

export interface Limit {
  most: number
  /** The start of the message, such as "the diagram has", and the unit; bytes by default. */
  what: string
  unit?: string
  help: string
}

/** Throws a LessonTooLarge if the amount exceeds the limit. */
export function requireWithin({ most, what, unit, help }: Limit, amount: number, place: Place): void {
  if (amount <= most) return
  const message = `${what} more than ${unit === undefined ? inUnits(most) : `${formatThousands(most)} ${unit}`}`
  throw new LessonTooLarge([{ ...place, key: '', message, help }])
}

/** Adds to the total of a limit, and throws a LessonTooLarge at the place where the total exceeds it. */
export type Count = (limit: Limit, amount: number, place: Place) => void

export function createCount(): Count {
  const totals = new Map<Limit, number>()
  return (limit, amount, place) => {
    const total = (totals.get(limit) ?? 0) + amount
    totals.set(limit, total)
    requireWithin(limit, total, place)
  }
}

const MAX_PROBLEMS = 100

/** A list that ends the reading when it is full. Explaining a mistake takes far longer than making one. */
export function createBoundedList(): SourceProblem[] {
  const list: SourceProblem[] = []
  const push = (...more: SourceProblem[]): number => {
    if (Array.prototype.push.apply(list, more) <= MAX_PROBLEMS) return list.length
    const message = `the lesson has more than ${MAX_PROBLEMS} errors, so the rest of it was not read`
    throw new LessonTooLarge([
      { ...list[MAX_PROBLEMS]!, message, help: 'Fix these first.' },
      ...list.slice(0, MAX_PROBLEMS),
    ])
  }
  return Object.defineProperty(list, 'push', { value: push })
}
