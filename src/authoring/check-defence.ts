import { Changes } from '../checks/defence/changes.ts'
import { CHALLENGES } from '../contract/defence.ts'
import type { Files } from '../contract/files.ts'
import type { Lesson } from '../contract/lesson.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { plural } from '../lib/plural.ts'
import { noCache, type Cache } from './cache-port.ts'
import type { LessonHost } from './lesson-host.ts'

/** Requests show about one mistake in three. */
const ENOUGH = 3 * CHALLENGES.short

/** [DF6] Returns a note if the solution is too short for a defence. It counts possible mistakes, without running them. */
export async function checkDefence(
  host: LessonHost,
  lesson: Lesson,
  program: Files,
  cache: Cache = noCache,
): Promise<string[]> {
  const { start, milestone } = lesson
  const files = overlay(buildStarterFiles(lesson), lesson.solution)
  const counted = await cache({ lesson: host.id, defence: { start, milestone, files, program } }, null, () =>
    host.inSandbox(
      async (runtime) => (await new Changes(runtime, program, files).listMistakes(lesson, '')).mistakes.length,
    ),
  )
  counted.keep()
  if (counted.value >= ENOUGH) return []
  const has = counted.value === 0 ? 'no mistakes' : `only ${plural(counted.value, 'mistake')}`
  return [
    `The solution is too short for a defence of ${CHALLENGES.short} challenges. Challenges are made by inserting mistakes into the Python code that the solution adds, and ${has} can be inserted.`,
  ]
}
