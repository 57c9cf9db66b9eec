import { getFileText, toFileBytes, computeBinarySize, type FileContent } from '../../../contract/files.ts'
import type { SourceProblem } from '../../../contract/lab.ts'
import { LESSON_LIMITS, type LessonFolder } from '../../../contract/lesson-folder.ts'
import { extractFrontmatter } from '../frontmatter.ts'
import { pickImages } from '../images.ts'

const bytesIn = (file: FileContent): number =>
  typeof file === 'string' ? toFileBytes(file).length : computeBinarySize(file)

export const inUnits = (bytes: number): string =>
  bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${Math.ceil(bytes / 1e5) / 10} MB`

/** A part of a path that means the same on every system, and that stays inside the folder. */
const NAME = /^(?!\.+$|__proto__$)[^\p{Cc}\\/:*?"<>|]{1,120}$/u

/** The YAML files of a lesson itself, as opposed to those of its lab. */
export const SETTINGS = /^(mutants\/(harmless|[^/]+\/mutant)|reviews\/[^/]+\/review|tasks\/[^/]+\/task)\.yaml$/

/** A problem of a whole file, and not of one of its lines. */
export const fileProblem = (file: string, message: string, help: string): SourceProblem => ({
  file,
  line: 1,
  key: '',
  message,
  help,
})

/** [AU1] Where a folder exceeds the limits. This is quick for a folder of any size. */
export function findLimitViolations({ files, withheld }: LessonFolder): SourceProblem[] {
  const all = [...Object.entries(files), ...Object.entries(withheld)]
  if (all.length > LESSON_LIMITS.files) {
    const message = `the lesson has ${all.length} files, but the limit is ${LESSON_LIMITS.files}`
    return [fileProblem('lesson.md', message, 'Leave out what it does not need, such as .venv/ or node_modules/.')]
  }
  const pictures = pickImages(files)
  const sizes = all.map(([path, file]) => ({ path, bytes: bytesIn(file) }))
  const found = sizes.flatMap(({ path, bytes }) => {
    if (path.length > LESSON_LIMITS.path) {
      const message = `the path has ${path.length} characters, but the limit is ${LESSON_LIMITS.path}`
      return fileProblem(`${path.slice(0, 60)}…`, message, 'Use shorter names, or fewer folders.')
    }
    if (!path.split('/').every((name) => NAME.test(name)))
      return fileProblem(path, 'this file name is not valid on every system', 'Use letters, digits, dots and hyphens.')
    const over = (what: string, most: number, help: string, size = bytes): SourceProblem[] =>
      size > most ? [fileProblem(path, `${what} is ${inUnits(size)}, but the limit is ${inUnits(most)}`, help)] : []
    if (path === 'lesson.md') {
      if (bytes > LESSON_LIMITS.text) return over('the text', LESSON_LIMITS.text, 'Split the lesson in two.')
      const size = bytesIn(extractFrontmatter(getFileText(files, path) ?? ''))
      return over('the frontmatter', LESSON_LIMITS.settings, 'Save fewer or smaller requests.', size)
    }
    if (SETTINGS.test(path)) return over('the file', LESSON_LIMITS.settings, 'Shorten its texts and lists.')
    return Object.hasOwn(pictures, path)
      ? over('the picture', LESSON_LIMITS.picture, 'Crop it, or save it as WebP.')
      : []
  })
  const total = sizes.reduce((sum, { bytes }) => sum + bytes, 0)
  if (total <= LESSON_LIMITS.bytes) return found
  const largest = sizes.reduce((a, b) => (b.bytes > a.bytes ? b : a))
  const message = `the lesson is ${inUnits(total)}, but the limit is ${inUnits(LESSON_LIMITS.bytes)}`
  return [...found, fileProblem(largest.path, message, `This is its largest file, at ${inUnits(largest.bytes)}.`)]
}
