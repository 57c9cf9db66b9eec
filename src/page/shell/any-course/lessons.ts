import type { RequestHandler } from 'msw'
import type { Lesson } from '../../../contract/lesson.ts'
import { course, load, loadDefault } from './read.ts'

/** Stands in for `virtual:lessons` in a page that was built without a course. */
export const { title, summary, audience, front, cards, versions, puzzles } = course

export async function loadLesson(id: string): Promise<Lesson> {
  const file = Object.hasOwn(course.lessons, id) ? course.lessons[id] : undefined
  if (file === undefined) throw new Error(`There is no lesson ${id}.`)
  return (await loadDefault(file)) as Lesson
}

/** Imported by the scripts of the lessons' outside worlds. */
async function loadWorld(file: string): Promise<{ handlers: RequestHandler[] }> {
  Object.assign(globalThis, { faultlineWorld: await import('../../../course/lesson/world-kit.ts') })
  return (await load(file)) as { handlers: RequestHandler[] }
}

export const worlds = Object.fromEntries(Object.entries(course.worlds).map(([id, file]) => [id, () => loadWorld(file)]))
