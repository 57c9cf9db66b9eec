import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod/mini'
import { editionSchema, termsSchema, type Edition } from '../../../contract/edition.ts'
import { computeMaxPoints } from '../../sitting/score.ts'
import { listEditionsOf1_1 } from '../../editions/editions-of-1-1.ts'
import { isFile } from '../lesson-folders.ts'
import { damagedArchiveError, newerArchiveError, type Archive } from './archive.ts'
import { Contents, parseJson } from './contents.ts'
import { packEdition } from './edition-entries.ts'
import { identified } from './edition-of.ts'

/**
 * [D14] Reads the editions that releases up to 1.1 stored, and returns today's form. Those left out some of what decides
 * a result, which is taken from `today`, the lesson as it is now.
 */

/** In a lesson's folder, and in a course's lessons/. */
export const LESSON_FILE_OF_1_0 = 'earlier-editions.json'
const COURSE_FILE_OF_1_0 = 'editions.json'

/** The last numbered edition of the built-in lessons that release 1.1 or an earlier one published. */
export const LAST_EDITION_OF_1_1 = 3

const storedLessonSchema = z.pick(termsSchema, {
  start: true,
  checks: true,
  asked: true,
  seeds: true,
  points: true,
  guards: true,
})
export type StoredLesson = z.infer<typeof storedLessonSchema>

export function restoreLesson(stored: StoredLesson, { editable, world, names }: Edition): Edition[] {
  const wider = editable.filter((path) => Object.hasOwn(stored.start, path) && !stored.asked.includes(path))
  return listEditionsOf1_1({ ...stored, editable: wider, world, names }).map(identified)
}

export interface StoredSitting extends Pick<Edition, 'id' | 'start' | 'world'> {
  /** The version of Faultline that first published it. Those without a digest wrote no versions into sittings. */
  faultline?: string
  minutes: number
  rules: Omit<NonNullable<Edition['sitting']>, 'minutes' | 'tasks'>
  tasks: NonNullable<Edition['sitting']>['tasks']
}

const LOST_MAIL = 'The email for this task is no longer in the course. The subject says what has to be true in the end.'

/** It keeps its id, which sittings name. Throws if it is incomplete. */
export function restoreSitting(
  { id, faultline, minutes, rules, start, tasks, world }: StoredSitting,
  { names, mails = {}, seeds }: Pick<Edition, 'names' | 'mails' | 'seeds'>,
): Edition {
  const mailOf = (name: string, subject: string) => mails[name] ?? { from: 'The course', subject, text: LOST_MAIL }
  return editionSchema.parse({
    ...{ id, start, world, names, seeds, checks: {}, asked: [], editable: [], guards: [], machinesDiffer: false },
    ...(faultline?.includes('+') === false && { isUnnamed: true }),
    points: computeMaxPoints(rules),
    sitting: { minutes, ...rules, tasks },
    mails: Object.fromEntries(tasks.map(({ name, title }) => [name, mailOf(name, title)])),
  })
}

const lessonFileSchema = z.object({
  format: z.literal('faultline-lesson-editions'),
  editions: z.array(storedLessonSchema),
})
const courseFileSchema = z.object({
  format: z.literal('faultline-editions'),
  editions: z.array(
    z.looseObject({ id: z.string(), lesson: z.string(), start: z.string(), tasks: z.array(z.string()) }),
  ),
  contents: z.record(z.string(), z.unknown()),
})

function readFileOf1_0<T>(file: string, schema: z.ZodMiniType<T>): T | undefined {
  if (!isFile(file)) return undefined
  const json = parseJson(readFileSync(file, 'utf8')) as { version?: unknown } | null | undefined
  if (json === undefined) throw damagedArchiveError(file, 'it is not valid JSON')
  if (Number(json?.version) > 1) throw newerArchiveError(file)
  const { data } = schema.safeParse(json)
  if (data === undefined) throw damagedArchiveError(file, 'it is not an archive of editions')
  return data
}

/** The files that are needless once a lesson's archive is saved, together with those of the lessons in `saved`. */
export function listFilesOf1_0(lessons: string, id: string, saved: readonly string[]): string[] {
  const [own, shared] = [join(lessons, id, LESSON_FILE_OF_1_0), join(lessons, COURSE_FILE_OF_1_0)]
  const users = readFileOf1_0(shared, courseFileSchema)?.editions.map(({ lesson }) => lesson) ?? []
  return [
    ...(isFile(own) ? [own] : []),
    ...(users.includes(id) && users.every((one) => saved.includes(one)) ? [shared] : []),
  ]
}

function unpackSitting(contents: Contents, packed: { start: string; tasks: string[] }, today: Edition): Edition {
  const stored = {
    ...packed,
    start: contents.getFiles(packed.start),
    tasks: packed.tasks.map((one) => contents.get(one)),
  }
  try {
    return restoreSitting(stored as StoredSitting, today)
  } catch {
    throw contents.damaged('an edition is incomplete')
  }
}

/**
 * Brings an archive into today's form, in memory, and adds what the two files of release 1.0 have for its lesson.
 * `lessons`: the course's lessons/.
 */
export function restoreArchive(archive: Archive, lessons: string, id: string, today: Edition): void {
  const { contents, entries } = archive
  const add = (editions: Edition[]): void => editions.forEach((one) => archive.add(packEdition(archive, one)))
  archive.entries = []
  const own = readFileOf1_0(join(lessons, id, LESSON_FILE_OF_1_0), lessonFileSchema)?.editions ?? []
  add(own.flatMap((stored) => restoreLesson(stored, today)).reverse())

  const file = join(lessons, COURSE_FILE_OF_1_0)
  const shared = readFileOf1_0(file, courseFileSchema)
  const ofCourse = new Contents((why) => damagedArchiveError(file, why))
  for (const [address, value] of Object.entries(shared?.contents ?? {}))
    ofCourse.texts.set(address, JSON.stringify(value))
  for (const packed of shared?.editions ?? [])
    if (packed.lesson === id && !entries.some((entry) => entry['id'] === packed.id))
      add([unpackSitting(ofCourse, packed, today)])

  for (const entry of entries) {
    if (entry.type === 'sitting') add([unpackSitting(contents, entry, today)])
    else if (entry.type !== 'lesson') archive.add(entry)
    else {
      const files = { start: contents.getFiles(entry.start), checks: contents.getFiles(entry.checks) }
      const { data } = storedLessonSchema.safeParse({ ...entry, ...files })
      if (data === undefined) throw contents.damaged('an edition is incomplete')
      add(restoreLesson(data, today).reverse())
    }
  }
}
