import * as z from 'zod/mini'
import { textOf, type Files } from '../../contract/files.ts'
import { LESSON_ID, publishedSchema, type LessonFolder, type Published } from '../../contract/lesson-folder.ts'
import { WITHHELD } from '../../contract/withheld.ts'
import { readFront } from '../../course/lesson/frontmatter.ts'
import { filesUnder } from '../../course/lesson/overlay.ts'
import { slug } from '../../course/lesson/slug.ts'

/**
 * [AU4] A draft is a lesson's folder, byte for byte, with two additions: its withheld checks, which on disk lie
 * elsewhere, and a note of where the lesson belongs.
 */
export const NOTE = '.draft.json'

const noteSchema = z.object({
  /** Until the folder is named or published, its name follows the lesson's title. */
  id: z.optional(z.string().check(z.regex(LESSON_ID))),
  /** One for each class, the latest first. */
  published: z.optional(z.array(publishedSchema)),
  /** The last upload that was made from this draft. */
  upload: z.optional(z.string()),
})
export type DraftNote = z.infer<typeof noteSchema>

export function noteOf(draft: Files): DraftNote {
  try {
    return noteSchema.parse(JSON.parse(textOf(draft, NOTE) ?? '{}'))
  } catch {
    return {}
  }
}

/** Returns the edit after which a draft continues this edition of a class. */
export function continuing(draft: Files, edition: Published): Files {
  const others = noteOf(draft).published?.filter(({ classId }) => classId !== edition.classId) ?? []
  return withNote(draft, { id: edition.lesson, published: [edition, ...others] })
}

/** Returns the edit that changes a part of the note. */
export const withNote = (draft: Files, change: DraftNote): Files => ({
  [NOTE]: JSON.stringify({ ...noteOf(draft), ...change }),
})

/** Returns undefined while the frontmatter has a mistake. */
export const titleOf = (draft: Files): string | undefined =>
  readFront(textOf(draft, 'lesson.md') ?? '', 'lesson.md', []).data?.title

export const under = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, file]) => [`${folder}/${path}`, file]))

export function draftOf({ files, withheld }: Pick<LessonFolder, 'files' | 'withheld'>, note: DraftNote = {}): Files {
  return { ...files, ...under(WITHHELD, filesUnder(withheld, 'checks')), [NOTE]: JSON.stringify(note) }
}

export function folderOf(draft: Files): LessonFolder {
  const own = Object.entries(draft).filter(([path]) => path !== NOTE && !path.startsWith(`${WITHHELD}/`))
  return {
    id: noteOf(draft).id ?? `01-own-lessons/01-${slug(titleOf(draft) ?? '').slice(0, 60) || 'lesson'}`,
    files: Object.fromEntries(own),
    withheld: under('checks', filesUnder(draft, WITHHELD)),
  }
}
