import { availableParallelism, totalmem } from 'node:os'
import { onInterrupt } from '../node/interrupt.ts'
import { escapeControlChars } from '../lib/terminal-text.ts'
import type { Attempt } from './attempts.ts'
import { Grader, computeTimeoutSeconds, type Grade } from './grader.ts'
import { GradeCache } from './grade-cache.ts'

interface Shard {
  part: number
  of: number
}
export interface BatchOptions {
  out: string
  jobs?: number
  shard?: Shard
  seconds: number
  randomRuns: number
}

/** Files to grade, and whose they are. */
export type GradingJob = Pick<Attempt, 'lesson' | 'graded' | 'files' | 'problem' | 'key'> & {
  learner: { name: string }
}

/** A sandbox can grow to 2 GB. In a container, Node may see every core of the machine, but only part of its memory. */
export const defaultJobs = (): number => {
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity)
  return Math.max(1, Math.min(availableParallelism(), Math.round(memory / 2 ** 31)))
}

const isOurs = (key: string, { part, of }: Shard): boolean => Number.parseInt(key.slice(0, 8), 16) % of === part - 1

/** [G8] Returns the grades of these attempts by their keys: those from earlier runs, and the new ones of this shard. */
export async function gradeAll(
  attempts: readonly GradingJob[],
  { out, shard = { part: 1, of: 1 }, jobs = defaultJobs(), seconds, randomRuns }: BatchOptions,
): Promise<Map<string, Grade>> {
  const kept = new GradeCache(out)
  const grades = new Map<string, Grade>()
  const todo: GradingJob[] = []
  for (const attempt of new Map(attempts.map((one) => [one.key, one])).values()) {
    const known = await kept.get(attempt.key)
    const hadLessTime =
      (known?.stoppedAfter ?? Infinity) < computeTimeoutSeconds(attempt.graded, { seconds, randomRuns })
    if (known && !hadLessTime) grades.set(attempt.key, known)
    else if (isOurs(attempt.key, shard)) todo.push(attempt)
  }
  // Grade lesson by lesson, because a sandbox is faster with a lesson that it has already run.
  todo.sort((a, b) => (a.lesson < b.lesson ? -1 : a.lesson > b.lesson ? 1 : 0))
  const ended = new AbortController()
  const release = onInterrupt(() => ended.abort())
  let done = 0
  const work = async (): Promise<void> => {
    const grader = new Grader()
    for (let attempt = todo.shift(); attempt !== undefined && !ended.signal.aborted; attempt = todo.shift()) {
      const { learner, lesson, graded, files, problem, key } = attempt
      const given = await grader.grade(graded, files, problem, { seconds, randomRuns, ended: ended.signal })
      if (ended.signal.aborted) return
      if (!given.isUngraded) await kept.put(key, given)
      grades.set(key, given)
      const result = given.isUngraded ? 'no grade' : `${given.points} of ${given.pointsMax}`
      process.stderr.write(
        `${++done} graded, ${todo.length} waiting: ${escapeControlChars(learner.name)}, ${lesson}: ${result}\n`,
      )
    }
    grader.dispose()
  }
  await Promise.all(Array.from({ length: Math.min(jobs, todo.length) }, work))
  release()
  return grades
}
