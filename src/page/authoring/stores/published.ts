import { stripForLearners } from '../../../authoring/sharing/for-learners.ts'
import type { Files } from '../../../contract/files.ts'
import type { LessonFolder } from '../../../contract/lesson-folder.ts'
import { withoutSecrets } from '../../shared/secrets/stores/files.ts'
import type { Secret } from '../../shared/secrets/stores/redaction.ts'
import type { Library } from './library.ts'

type Published = Pick<Library, 'templates' | 'worlds'>

/** [PG22] What cannot be an author's secret: the site's templates and worlds, and what the text tells every learner. */
export const listPublished = (draft: Files, { templates, worlds }: Published): unknown => [
  templates,
  worlds,
  draft['lesson.md'],
]

/** [AU11] Returns the folder for a link or a file for learners, and the secrets that were found in it. */
export function prepareForLearners(
  whole: LessonFolder,
  library: Published,
  { hasSolution, withSecrets }: { hasSolution: boolean; withSecrets: boolean },
): { folder: LessonFolder; secrets: Secret[] } {
  const folder = stripForLearners(whole, { hasSolution })
  const { files, secrets } = withoutSecrets(folder.files, listPublished(whole.files, library))
  return { folder: withSecrets ? folder : { ...folder, files }, secrets }
}
