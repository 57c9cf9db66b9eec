import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { LIBRARY_FILE, getLessonSourcePath, type AuthoringLibrary } from '../../contract/authoring-library.ts'
import { getFileText } from '../../contract/files.ts'
import { BUILT_IN } from '../../course/lesson/built-in.ts'
import { BUILT_IN_LESSONS, readCourse } from '../../course/lesson/course.ts'
import { readFiles, readTemplates, type LessonOnDisk } from '../../course/lesson/load.ts'

/**
 * [AU12] Returns the files that the page's editor for lessons fetches, by their paths in the site. Only built-in
 * lessons can be copied, and only from a site that shows their solutions anyway.
 */
export async function authoringFiles(
  root: string,
  lessons: readonly LessonOnDisk[],
  { solutions }: { solutions: boolean },
): Promise<Map<string, Uint8Array>> {
  const course = readCourse(root)
  const files = new Map<string, Uint8Array>()
  const add = (name: string, data: object): void => void files.set(name, gzipSync(JSON.stringify(data), { level: 9 }))
  const library: AuthoringLibrary = {
    templates: await readTemplates([BUILT_IN, path.join(course.folder, '..')]),
    worlds: {},
    builtIn: [...course.available.lessons.builtIn],
    sources: [],
  }
  for (const { lesson, folder, chosenBy } of lessons) {
    const source = await readFiles(folder, [])
    const world = getFileText(source, 'world.ts')
    if (world !== undefined) library.worlds[lesson.id] = world
    const isBuiltIn = chosenBy !== undefined || path.resolve(folder).startsWith(BUILT_IN_LESSONS + path.sep)
    if (!solutions || !isBuiltIn || lesson.sitting) continue
    library.sources.push(lesson.id)
    add(getLessonSourcePath(lesson.id), source)
  }
  add(LIBRARY_FILE, library)
  return files
}
