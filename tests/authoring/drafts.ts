import { draftToFolder } from '../../src/authoring/editing/draft.ts'
import type { Files } from '../../src/contract/files.ts'
import { readTemplates } from '../../src/course/lesson/load.ts'
import { readUntrusted, type UntrustedLessonContext } from '../../src/course/lesson/untrusted/read-folder.ts'
import { ROOT } from '../../src/node/system/paths.ts'

export const around: UntrustedLessonContext = {
  templates: await readTemplates([ROOT]),
  part: { id: 'own', title: 'Own', order: 0 },
  lessons: [],
  worlds: {},
}

export const read = (draft: Files) => readUntrusted(draftToFolder(draft), around)
