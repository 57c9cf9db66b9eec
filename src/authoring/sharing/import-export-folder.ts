import type { Files } from '../../contract/files.ts'
import { LESSON_ID, type LessonFolder } from '../../contract/lesson-folder.ts'
import { filesUnder, overlay } from '../../course/lesson/overlay.ts'
import { distinctAsciiSlug } from '../../course/lesson/slug.ts'
import { prefixPaths } from '../editing/draft.ts'

const WITHHELD_FOLDER = 'withheld'

/** [AU10] Returns a course that has only this lesson, so that `faultline check` and `faultline build` run on it as it is. */
export function wrapInCourse({ id, files, withheld }: LessonFolder): Files {
  const [part, name] = id.split('/') as [string, string]
  const title = part.replace(/^\d+-/, '').replaceAll('-', ' ')
  return {
    // With `parts`, the text may link to the built-in lessons.
    'lessons/course.yaml': `guards: true\nparts:\n  - ${JSON.stringify(part)}\n`,
    [`lessons/${part}/module.yaml`]: `title: ${JSON.stringify(title.charAt(0).toUpperCase() + title.slice(1))}\n`,
    ...prefixPaths(`lessons/${id}`, files),
    ...prefixPaths(`${WITHHELD_FOLDER}/${name}`, withheld),
    ...(Object.keys(withheld).length > 0 && { [`${WITHHELD_FOLDER}/grading.yaml`]: '' }),
  }
}

/** Returns the folders that have a lesson.md; '' is the top one. A lesson's own files are not searched. */
export function findLessonFolders(paths: readonly string[]): string[] {
  const found = paths.filter((path) => /(^|\/)lesson\.md$/.test(path)).map((path) => path.replace(/\/?lesson\.md$/, ''))
  return found
    .filter((one) => !found.some((other) => other !== one && (other === '' || one.startsWith(`${other}/`))))
    .sort()
}

/** Grading finds a lesson's withheld checks under its name, with or without its part. */
function withheldOf(place: string): string[] {
  const top = `${place.replace(/(lessons\/[^/]+\/)?[^/]*$/, '')}${WITHHELD_FOLDER}`
  return [1, 2].map((names) => [top, ...place.split('/').slice(-names)].join('/'))
}

/** Whether a path belongs to the lesson in the folder `place`. */
export const isOfLesson = (place: string, path: string): boolean =>
  place === '' ||
  path.startsWith(`${place}/`) ||
  withheldOf(place).some((folder) => path.startsWith(`${folder}/checks/`))

/** [AU10] Takes the lesson in the folder `place` out of these files. `name` is that of their zip or top folder. */
export function extractLessonFolder(place: string, files: Files, name: string): LessonFolder {
  if (place === '') return { id: idOf('', name), files, withheld: {} }
  const [part = '', own = ''] = ['', ...place.split('/')].slice(-2)
  const withheld = overlay({}, ...withheldOf(place).map((folder) => filesUnder(files, folder)))
  return { id: idOf(part, own), files: filesUnder(files, place), withheld }
}

function idOf(part: string, name: string): string {
  const valid = (folder: string, otherwise: string): string =>
    LESSON_ID.test(`${folder}/${folder}`) ? folder : distinctAsciiSlug(folder, 60) || otherwise
  return `${valid(part, '01-own-lessons')}/${valid(name, '01-lesson')}`
}
