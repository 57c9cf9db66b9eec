import { listDefinitions } from '../../lib/python-definitions.ts'
import { plainToast } from '../design/index.ts'
import type { LessonStores } from '../lab/index.ts'
import { followLine } from '../lab/stores/follow-line.ts'
import { getFileText } from '../shared/stores/contract.ts'

/** Shows the name or the line of the starter that a link points to, wherever the learner's edits have moved it. */
export function revealPlace(stores: LessonStores, file: string, { name, line }: DOMStringMap): void {
  const source = getFileText(stores.workspace.getState().files, file) ?? ''
  const named = name ? listDefinitions(source).get(name) : undefined
  if (name && !named) plainToast(`${file} has no ${name}.`)
  const followed = line ? followLine(stores, { files: stores.lesson.start }, { file, line: Number(line) }).line : 1
  stores.ui.getState().revealCode(file, named ?? followed)
}
