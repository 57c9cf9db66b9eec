import { uncollectedChecks } from '../../../authoring/editing/sync-with-checks.ts'
import { draftToFolder } from '../../../authoring/editing/draft.ts'
import { applyFirstDraw, type BaseLayers } from '../../../authoring/editing/editor-files.ts'
import { getFileText, type Files } from '../../../contract/files.ts'
import { readFrontmatter } from '../../../course/lesson/frontmatter.ts'
import { filesUnder } from '../../../course/lesson/overlay.ts'
import { readUntrusted, type UntrustedLesson } from '../../../course/lesson/untrusted/read-folder.ts'
import type { Library } from './library.ts'

/** A draft, and what the parser has made of it. */
export interface ParsedDraft {
  draft: Files
  loaded: UntrustedLesson
  /** From the last reading whose frontmatter had no mistake, so that a typo does not take the services away. */
  ground: BaseLayers
  settled: Pick<UntrustedLesson['lesson'], 'title' | 'requests' | 'faults' | 'seeds'>
  isSettled: boolean
}

/** Reads the files of a draft as a lesson. */
export interface DraftReader {
  readonly templates: Library['templates']
  parse(draft: Files): Promise<UntrustedLesson>
}

/** A draft of this browser may have come from anybody. */
export const readerOfLibrary = (library: Library): DraftReader => ({
  templates: library.templates,
  parse: (draft) => readUntrusted(draftToFolder(draft), { ...library.around('Draft'), filesOf: library.filesOf }),
})

export async function readDraft(draft: Files, reader: DraftReader, last?: ParsedDraft): Promise<ParsedDraft> {
  const read = await reader.parse(draft)
  const loaded = { ...read, problems: [...read.problems, ...uncollectedChecks(draft)] }
  const files = applyFirstDraw(draft)
  const front = readFrontmatter(getFileText(files, 'lesson.md') ?? '', 'lesson.md', []).data
  const { template = '' } = front ?? {}
  const isSettled = front !== null && (template === '' || Object.hasOwn(reader.templates, template))
  if (!isSettled && last) return { ...last, draft, loaded, isSettled }
  const { start, milestone, title, requests, faults, seeds } = loaded.lesson
  const own = filesUnder(draft, 'start')
  const below = Object.fromEntries(Object.entries(start).filter(([path]) => !Object.hasOwn(own, path)))
  const ground = { start: { ...below, ...(isSettled && reader.templates[template]) }, model: milestone?.model ?? {} }
  return { draft, loaded, ground, settled: { title, requests, faults, seeds }, isSettled }
}
