import { uncollectedChecks } from '../../../authoring/editing/bookkeeping.ts'
import { folderOf } from '../../../authoring/editing/draft.ts'
import { firstDrawOf, type Ground } from '../../../authoring/editing/view.ts'
import { textOf, type Files } from '../../../contract/files.ts'
import { readFront } from '../../../course/lesson/frontmatter.ts'
import { filesUnder } from '../../../course/lesson/overlay.ts'
import { readUntrusted, type UntrustedLesson } from '../../../course/lesson/untrusted/read-folder.ts'
import type { Library } from './library.ts'

/** A draft, and what the parser has made of it. */
export interface Reading {
  draft: Files
  loaded: UntrustedLesson
  /** From the last reading whose frontmatter had no mistake, so that a typo does not take the services away. */
  ground: Ground
  settled: Pick<UntrustedLesson['lesson'], 'title' | 'requests' | 'faults' | 'seeds'>
  isSettled: boolean
}

export async function readDraft(draft: Files, library: Library, last?: Reading): Promise<Reading> {
  const read = await readUntrusted(folderOf(draft), { ...library.around('Draft'), filesOf: library.filesOf })
  const loaded = { ...read, problems: [...read.problems, ...uncollectedChecks(draft)] }
  const files = firstDrawOf(draft)
  const front = readFront(textOf(files, 'lesson.md') ?? '', 'lesson.md', []).data
  const { template = '' } = front ?? {}
  const isSettled = front !== null && (template === '' || Object.hasOwn(library.templates, template))
  if (!isSettled && last) return { ...last, draft, loaded, isSettled }
  const { start, milestone, title, requests, faults, seeds } = loaded.lesson
  const own = filesUnder(draft, 'start')
  const below = Object.fromEntries(Object.entries(start).filter(([path]) => !Object.hasOwn(own, path)))
  const ground = { start: { ...below, ...(isSettled && library.templates[template]) }, model: milestone?.model ?? {} }
  return { draft, loaded, ground, settled: { title, requests, faults, seeds }, isSettled }
}
