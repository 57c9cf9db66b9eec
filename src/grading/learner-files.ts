import type { FileContent, Files } from '../contract/files.ts'
import { isReserved } from '../contract/learner-files.ts'
import { createExportedTest } from './exported-files.ts'
import type { GradedLesson } from './grader.ts'
import { isSameText } from './intake/recognise-lesson.ts'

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
