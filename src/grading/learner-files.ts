import type { FileContent, Files } from '../contract/files.ts'
import { definesLab, gradedFiles, isReserved, type Task } from '../contract/learner-files.ts'
import { isLocked } from '../contract/locked-files.ts'
import { createExportedTest } from './exported-files.ts'
import type { GradedLesson } from './grader.ts'
import { isSameText } from './intake/recognise-lesson.ts'
import { isDocument } from './intake/unused-inputs.ts'

/** The settings that an export makes for each project. They differ between projects, so only its list knows them. */
const SETTINGS =
  /^(pytest\.ini|\.dockerignore|compose\.(override|faultline)\.yaml|(README|FAULTLINE|AGENTS)\.md)$|(^|\/)(Dockerfile|requirements\.txt|uv\.lock)$/

/** What learners of a lesson get: its starter and its checks, in every variant and edition. */
export const listHandedOutFiles = (graded: GradedLesson): Files[] =>
  (graded.variants ?? [graded]).flatMap(({ lesson, earlier = [] }) => [
    ...[lesson, ...earlier].flatMap(({ start, checks }) => [start, checks]),
    lesson.milestone?.model ?? {},
  ])

/** [GR9] The files of a submission that the learner has written or changed, outside reserved folders. */
export function selectLearnerFiles(graded: GradedLesson, files: Files): Files {
  const given = listHandedOutFiles(graded)
  const isExported = createExportedTest(files)
  const isGiven = (path: string, file: FileContent): boolean =>
    given.some((one) => Object.hasOwn(one, path) && isSameText(one[path], file))
  const isGenerated = (path: string): boolean =>
    SETTINGS.test(path) && !Object.hasOwn(graded.lesson.solution, path) && isExported(path)
  return Object.fromEntries(
    Object.entries(files).filter(
      ([path, file]) => !isReserved(graded.lesson, path) && !isGiven(path, file) && !isGenerated(path),
    ),
  )
}

const topFolderOf = (path: string): string => path.slice(0, path.indexOf('/') + 1)

/** Whether a file may hold part of a solution. Learners also try things out in the lab's and other teams' files. */
function isOfOwnService(lesson: Task, path: string, file: FileContent): boolean {
  if (isLocked(lesson, path)) return true
  // A locked Dockerfile also overrules the command in the learner's Compose file.
  if (definesLab(path, file)) return lesson.locked?.some((entry) => entry.endsWith('Dockerfile')) ?? false
  const isBeside = (asked: string): boolean =>
    topFolderOf(asked) === topFolderOf(path) &&
    (path.includes('/') || [asked, path].every((one) => one.endsWith('.py')))
  return Object.keys(lesson.solution).some(isBeside)
}

/** [GR14] The files of their own service that a learner has written or changed, but that grading does not use. */
export function listDiscardedEdits(graded: GradedLesson, files: Files): string[] {
  const { lesson } = graded
  const written = selectLearnerFiles(graded, files)
  return gradedFiles(lesson, files).putBack.filter(
    (path) => Object.hasOwn(written, path) && !isDocument(path) && isOfOwnService(lesson, path, written[path]!),
  )
}
