import * as z from 'zod/mini'
import { filesSchema, type Files } from './files.ts'

/** The ordinary folder of a lesson, as data: what the page's editor holds, a link carries and a school stores. */
export interface LessonFolder {
  /** PART/LESSON: where it lies under lessons/. */
  id: string
  /** By their paths in the folder, with the bytes that they have on disk. */
  files: Files
  /** The checks that learners do not get, as checks/test_NAME.py. On disk, they lie in a folder of their own. */
  withheld: Files
}

export const LESSON_ID = /^\w[\w.-]{0,79}\/\w[\w.-]{0,79}$/

/** [AU1] The most that a lesson from the page, a link or an upload may have. Sizes are in bytes. */
export const LESSON_LIMITS = {
  files: 500,
  bytes: 5_000_000,
  text: 100_000,
  picture: 1_000_000,
  /** Characters of a file's path. */
  path: 250,
  /** The frontmatter, and the YAML of each mutant or review. */
  settings: 20_000,
} as const

export const lessonFolderSchema: z.ZodMiniType<LessonFolder> = z.object({
  id: z.string().check(z.regex(LESSON_ID, 'is not the folder of a lesson, such as 01-basics/02-errors')),
  files: filesSchema,
  withheld: filesSchema,
})

/** The edition in a school's class from which a draft comes, or as which it was last published. 0 is the course's own. */
export interface PublishedEdition {
  classId: string
  lesson: string
  edition: number
}

export const publishedSchema: z.ZodMiniType<PublishedEdition> = z.object({
  classId: z.string(),
  lesson: z.string(),
  edition: z.int(),
})
