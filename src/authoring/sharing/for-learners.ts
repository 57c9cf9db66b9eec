import type { Files } from '../../contract/files.ts'
import type { LessonFolder } from '../../contract/lesson-folder.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { withoutSolution } from '../../course/lesson/hide-solutions.ts'
import { imagesIn } from '../../course/lesson/images.ts'

const SOLUTION = /^(drawn\/[^/]+\/)?solution\//
const GIVEN = /^(lesson\.md$|world\.ts$|start\/|checks\/.*\.py$|drawn\/)/

/**
 * [AU11] Returns what a learner needs of a folder. Wrong solutions, reviews and withheld checks always stay behind. So
 * does the solution, unless it is wanted: only its files' names and lengths remain, which say what the learner changes.
 */
export function forLearners({ id, files }: LessonFolder, { hasSolution }: { hasSolution: boolean }): LessonFolder {
  const pictures = imagesIn(files)
  const kept = Object.entries(files).flatMap(([path, file]): [string, Files[string]][] => {
    if (SOLUTION.test(path)) return [[path, hasSolution ? file : blank(file)]]
    const isKept = GIVEN.test(path) || path === PACKAGE_LOCK || Object.hasOwn(pictures, path)
    return isKept || (hasSolution && path.startsWith('steps/')) ? [[path, file]] : []
  })
  return { id, files: Object.fromEntries(kept), withheld: {} }
}

/** The text may link to a line of the file. */
const blank = (file: Files[string]): string => (typeof file === 'string' ? file.replaceAll(/[^\n]/g, '') : '')

/** A lesson whose solution has stayed behind offers none. */
export function asShared<L extends LoadedLesson>(loaded: L): L {
  const isBlank = Object.values(loaded.lesson.solution).every((file) => file === blank(file))
  return isBlank ? withoutSolution(loaded) : loaded
}
