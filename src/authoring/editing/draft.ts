import * as z from 'zod/mini'
import { getFileText, type Files } from '../../contract/files.ts'
import { LESSON_ID, publishedSchema, type LessonFolder, type PublishedEdition } from '../../contract/lesson-folder.ts'
import { WITHHELD } from '../../contract/withheld.ts'
import { readFrontmatter } from '../../course/lesson/frontmatter.ts'
import { filesUnder } from '../../course/lesson/overlay.ts'
import { asciiSlug, distinctAsciiSlug } from '../../course/lesson/slug.ts'

/**
 * [AU4] A draft is a lesson's folder, byte for byte, with two additions: its withheld checks, which on disk lie
 * elsewhere, and a note of where the lesson belongs.
 */
export const DRAFT_NOTE_FILE = '.draft.json'

const noteSchema = z.object({
  /** Until the folder is named or published, its name follows the lesson's title. */
  id: z.optional(z.string().check(z.regex(LESSON_ID))),
  /** [D70] That name depends on all the title's letters. Earlier drafts keep the name under which they were shared. */
  hasDistinctId: z.optional(z.boolean()),
  /** One for each class, the latest first. */
  published: z.optional(z.array(publishedSchema)),
  /** The last upload that was made from this draft. */
  upload: z.optional(z.string()),
})
export type DraftNote = z.infer<typeof noteSchema>

export function readDraftNote(draft: Files): DraftNote {
  try {
    return noteSchema.parse(JSON.parse(getFileText(draft, DRAFT_NOTE_FILE) ?? '{}'))
  } catch {
    return {}
  }
}

/** Returns the edit after which a draft continues this edition of a class. */
export function continueEdition(draft: Files, edition: PublishedEdition): Files {
  const others = readDraftNote(draft).published?.filter(({ classId }) => classId !== edition.classId) ?? []
  return withNote(draft, { id: edition.lesson, published: [edition, ...others] })
}

/** Returns the edit that changes a part of the note. */
export const withNote = (draft: Files, change: DraftNote): Files => ({
  [DRAFT_NOTE_FILE]: JSON.stringify({ ...readDraftNote(draft), ...change }),
})

/** Returns undefined while the frontmatter has a mistake. */
export const readDraftTitle = (draft: Files): string | undefined =>
  readFrontmatter(getFileText(draft, 'lesson.md') ?? '', 'lesson.md', []).data?.title

export const prefixPaths = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, file]) => [`${folder}/${path}`, file]))

export function folderToDraft(
  { files, withheld }: Pick<LessonFolder, 'files' | 'withheld'>,
  note: DraftNote = {},
): Files {
  return { ...files, ...prefixPaths(WITHHELD, filesUnder(withheld, 'checks')), [DRAFT_NOTE_FILE]: JSON.stringify(note) }
}

function idOfDraft(draft: Files): string {
  const { id, hasDistinctId } = readDraftNote(draft)
  if (id !== undefined) return id
  const title = readDraftTitle(draft) ?? ''
  return `01-own-lessons/01-${(hasDistinctId ? distinctAsciiSlug(title, 60) : asciiSlug(title).slice(0, 60)) || 'lesson'}`
}

export function draftToFolder(draft: Files): LessonFolder {
  const own = Object.entries(draft).filter(([path]) => path !== DRAFT_NOTE_FILE && !path.startsWith(`${WITHHELD}/`))
  return {
    id: idOfDraft(draft),
    files: Object.fromEntries(own),
    withheld: prefixPaths('checks', filesUnder(draft, WITHHELD)),
  }
}
