import { locate } from '../checks/locate/locate.ts'
import { listLocated, type Place } from '../contract/location.ts'
import { getErrorMessage } from '../lib/error-message.ts'
import { escapeControlChars } from '../lib/terminal-text.ts'
import { onInterrupt } from '../node/interrupt.ts'
import { readLocator } from '../node/python-sources.ts'
import { createProcessRuntime } from '../node/sandbox/index.ts'
import type { Attempt } from './attempts.ts'
import { GradeCache } from './grade-cache.ts'
import { defaultJobs, type BatchOptions } from './grade-in-parallel.ts'
import { buildCheckRequest, computeTimeoutSeconds, type Grade } from './grader.ts'
import type { CommonPlace, Standing } from './results.ts'

/** [G73] Finds where each attempt that counts has gone wrong, and groups the learners by that place. */
export async function locateMistakes(
  standings: readonly Standing[],
  attempts: ReadonlyMap<string, Attempt>,
  options: BatchOptions,
): Promise<CommonPlace[]> {
  const failed = standings.flatMap(({ learner, lesson, best }) =>
    best && hasWrongLogic(best.grade) ? [{ learner, lesson, ...best }] : [],
  )
  const todo = [...new Map(failed.map((one) => [one.key, one])).values()]
  const cache = new GradeCache<Place[]>(options.out, 'located')
  const found = new Map<string, Place[]>()
  const work = async (): Promise<void> => {
    for (let one = todo.shift(); one !== undefined; one = todo.shift()) {
      const { key, grade, learner, lesson } = one
      const known = await cache.get(key)
      try {
        found.set(key, known ?? (await search(attempts.get(key)!, grade, options)))
        if (!known) await cache.put(key, found.get(key)!)
      } catch (error) {
        process.stderr.write(
          escapeControlChars(`The search ended early for ${learner}, ${lesson}: ${getErrorMessage(error)}`) + '\n',
        )
      }
      if (!known) process.stderr.write(`${found.size} searched, ${todo.length} waiting\n`)
    }
  }
  await Promise.all(Array.from({ length: options.jobs ?? defaultJobs() }, work))
  return groupByPlace(failed.map(({ learner, lesson, key }) => ({ learner, lesson, places: found.get(key) ?? [] })))
}

const hasWrongLogic = ({ problem, notStarted, sitting, checks }: Grade): boolean =>
  problem === '' && !notStarted && !sitting && checks.some(({ outcome }) => outcome === 'failed')

/** Each submission gets a sandbox of its own, and as much time as its grading had. */
async function search({ graded, files }: Attempt, { checks }: Grade, limits: BatchOptions): Promise<Place[]> {
  const request = { ...(await buildCheckRequest(graded, files)), randomRuns: limits.randomRuns }
  const runtime = createProcessRuntime({ hasGuests: true })
  const release = onInterrupt(() => runtime.dispose())
  const seconds = computeTimeoutSeconds(graded, limits)
  const late = Promise.withResolvers<never>()
  const timer = setTimeout(() => late.reject(new Error(`it was stopped after ${seconds} s`)), seconds * 1000)
  const ended = new AbortController()
  try {
    const searching = locate({
      program: await readLocator(),
      request,
      results: checks,
      lesson: graded.lesson,
      world: graded.world ?? undefined,
      engines: async () => [runtime],
      stopsAtFunction: true,
      signal: ended.signal,
      now: () => performance.now(),
    })
    return (await Promise.race([searching, late.promise]))?.places ?? []
  } finally {
    clearTimeout(timer)
    ended.abort()
    release()
    runtime.dispose()
  }
}

/** A learner with two mistakes is in two groups. */
function groupByPlace(all: { learner: string; lesson: string; places: Place[] }[]): CommonPlace[] {
  const entries = all.flatMap(({ learner, lesson, places }) => {
    const named = places.length === 0 ? [[null, []] as const] : [...Map.groupBy(places, ({ inSolution }) => inSolution)]
    return named.map(([name, its]) => ({ lesson, name, learner, located: listLocated(its) }))
  })
  return [...Map.groupBy(entries, ({ lesson, name }) => JSON.stringify([lesson, name])).values()]
    .map((same) => ({
      lesson: same[0]!.lesson,
      name: same[0]!.name,
      learners: same.map(({ learner, located }) => ({ learner, located })),
    }))
    .sort((a, b) => Number(a.name === null) - Number(b.name === null) || b.learners.length - a.learners.length)
}
