import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { applyEdition } from '../../course/editions/apply-edition.ts'
import type { LessonInEdition, LoadedLesson } from '../../contract/lesson.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { loadWorld } from '../../course/lesson/load.ts'

export type WithEditions = Pick<LoadedLesson, 'lesson' | 'current' | 'earlier'> & { world: OutsideWorld | null }

/** The lesson as it is now, and then in each of its earlier editions. */
export const listEditions = ({ lesson, earlier = [] }: Pick<WithEditions, 'lesson' | 'earlier'>): LessonInEdition[] => [
  lesson,
  ...earlier.map((edition) => applyEdition(lesson, edition)),
]

/** The outside world of one of those. */
export const loadEditionWorld = async (
  graded: WithEditions,
  { world }: LessonInEdition,
): Promise<OutsideWorld | null> =>
  world === undefined || world === graded.current?.world ? graded.world : world === null ? null : importWorld(world)

/** By their text. Node never unloads a module, so each is imported once. */
const worlds = new Map<string, OutsideWorld | null>()

async function importWorld(text: string): Promise<OutsideWorld | null> {
  if (worlds.has(text)) return worlds.get(text)!
  const folder = await mkdtemp(path.join(os.tmpdir(), 'faultline-edition-'))
  try {
    await writeFile(path.join(folder, 'world.ts'), text)
    return worlds.set(text, await loadWorld(folder)).get(text)!
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
