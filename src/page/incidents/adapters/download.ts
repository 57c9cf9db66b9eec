import { buildExportedProject } from '../../playground/download/adapters/export-project.ts'
import type { Files, Lesson } from '../../shared/stores/contract.ts'
import type { ActivityStorage } from '../../shared/stores/ports.ts'
import { buildShareUrl } from '../../workbench/share/share-url.ts'
import { readPostMortems } from '../stores/log.ts'
import { writePostMortemFiles } from '../stores/markdown.ts'

/** [IP5] The post-mortems of a milestone, and of those before it, as files of its download. */
const listPostMortemFiles = ({ id, milestone }: Lesson, storage: ActivityStorage): Files =>
  Object.fromEntries(
    readPostMortems(storage)
      .filter(({ lessonId }) => lessonId === id || milestone?.earlier.includes(lessonId))
      .flatMap((postMortem) => Object.entries(writePostMortemFiles(postMortem, buildShareUrl))),
  )

export const exportWithPostMortems = async (
  lesson: Lesson,
  files: Files,
  hasWorld: boolean,
  storage: ActivityStorage,
): Promise<Files> => ({
  ...listPostMortemFiles(lesson, storage),
  ...(await buildExportedProject(lesson, files, hasWorld)),
})
