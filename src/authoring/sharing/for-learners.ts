import type { Files } from '../../contract/files.ts'
import type { LessonFolder } from '../../contract/lesson-folder.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { withoutSolution } from '../../course/lesson/hide-solutions.ts'
import { filesUnder } from '../../course/lesson/overlay.ts'
import { listShownPictures } from '../../course/lesson/shown-pictures.ts'

const SOLUTION = /^(drawn\/[^/]+\/)?solution\//
const GIVEN = /^(lesson\.md$|world\.ts$|start\/|checks\/.*\.py$|drawn\/)/

/**
 * [AU11] Returns what a learner needs of a folder. Mutants, reviews and withheld checks always stay behind, as
 * do pictures that the text does not show. So does the solution, unless it is wanted: only its files' names and
 * lengths remain, which say what the learner changes.
 */
export function stripForLearners({ id, files }: LessonFolder, { hasSolution }: { hasSolution: boolean }): LessonFolder {
  const pictures = listShownPictures(files)
  const kept = Object.entries(files).flatMap(([path, file]): [string, Files[string]][] => {
    if (SOLUTION.test(path)) return [[path, hasSolution ? file : blank(file)]]
    const isKept = GIVEN.test(path) || path === PACKAGE_LOCK || pictures.has(path)
    return isKept || (hasSolution && path.startsWith('steps/')) ? [[path, file]] : []
  })
  return { id, files: Object.fromEntries(kept), withheld: {} }
}

/** The text may link to a line of the file. */
const blank = (file: Files[string]): string => (typeof file === 'string' ? file.replaceAll(/[^\n]/g, '') : '')

const areBlank = (files: Files): boolean => Object.values(files).every((file) => file === blank(file))

/** For an author who edits a copy: a solution that has stayed behind begins as the starter. */
export function withSolutionToWrite(folder: LessonFolder): LessonFolder {
  const isLeftOut = areBlank(filesUnder(folder.files, 'solution'))
  const files = Object.entries(folder.files).map(([path, file]) => {
    const isBlank = isLeftOut && path.startsWith('solution/')
    return [path, isBlank ? (folder.files[path.replace('solution/', 'start/')] ?? '') : file] as const
  })
  return { ...folder, files: Object.fromEntries(files) }
}

/** A lesson whose solution has stayed behind offers none. */
export function asShared<L extends LoadedLesson>(loaded: L): L {
  return areBlank(loaded.lesson.solution) ? withoutSolution(loaded) : loaded
}
