import type { Lesson } from './lesson.ts'
import { hasPromise } from './promises.ts'

const TRAFFIC_CHECK = /^def (test_\w+)\([^)]*\btraffic\b/m

/** Returns the name of the lesson's first check that generates traffic; undefined without one, or without promises. */
export function findTrafficCheck({ checks }: Pick<Lesson, 'checks'>): string | undefined {
  const sources = Object.entries(checks).flatMap(([path, text]) => (/^checks\/[^/]+\.py$/.test(path) ? text : []))
  if (!sources.some(hasPromise)) return undefined
  return sources.map((text) => TRAFFIC_CHECK.exec(text)?.[1]).find(Boolean)
}

/** [IN1] Whether a lesson has what incidents are made of. */
export const hasIncidents = (lesson: Pick<Lesson, 'checks'>): boolean => findTrafficCheck(lesson) !== undefined
