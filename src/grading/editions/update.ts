import fs from 'node:fs'
import path from 'node:path'
import { UsageError } from '../../contract/usage-error.ts'
import { isSameEntry, type Archive } from '../../course/lesson/archive/archive.ts'
import { packEdition } from '../../course/lesson/archive/edition-entries.ts'
import type { Entry } from '../../course/lesson/archive/entries.ts'
import { openArchive } from '../../course/lesson/archive/history.ts'
import { isNumbered, NumberedEditions } from '../../course/lesson/archive/numbered-editions.ts'
import { listFilesOf1_0 } from '../../course/lesson/archive/restore.ts'
import { listSourceFolders } from '../../course/lesson/archive/source-folders.ts'
import { findLessonByFolder, type Course } from '../../course/lesson/course.ts'
import { isFile } from '../../course/lesson/lesson-folders.ts'
import { loadBareLessons, type LessonOnDisk } from '../../course/lesson/load.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { prefixProblemPaths, dedupeProblems } from '../../node/find-lessons.ts'
import { writeAtomic } from '../../node/system/files.ts'
import { listUnreleasedNotes, recordEdit } from './edition-notes.ts'
import { createUnstagedFilter } from './unstaged-entries.ts'

/** An archive that is out of date, and what it becomes. */
export interface Update {
  /** lessons/PART/LESSON or sandbox-templates/NAME */
  folder: string
  /** The folders that it is made from. Archiving one of them archives it too. */
  sources: string[]
  file: string
  text: string
  /** Whether the file is new. */
  isFirst: boolean
  /** What the next edition says about the folder. */
  notes: string[]
  lacksNote: boolean
  /** The files of release 1.0 that it makes needless. */
  moved: string[]
}

export interface ArchiveRequest {
  /** As in `Update`; the whole course if there are none. */
  folders?: readonly string[]
  message?: string | undefined
  /** The whole course's lessons, if they are loaded already. */
  loaded?: readonly LessonOnDisk[] | undefined
}

/** [D42] Works out how to bring the archives of some folders up to date, and of the lessons made from them. */
export async function planUpdates(
  course: Course,
  { folders, message, loaded: all }: ArchiveRequest = {},
): Promise<Update[]> {
  const numbered = isNumbered(course) ? completeEditions(course) : null
  const lessons = new Map(
    (all ?? (await lessonsMadeFrom(course, folders))).map((one) => [`lessons/${one.lesson.id}`, one]),
  )
  const ids = [...lessons.values()].map(({ lesson }) => lesson.id)
  const edited = numbered ? (folders ?? numbered.folders) : []
  const updates: Update[] = []
  for (const folder of new Set([...edited, ...lessons.keys()])) {
    const loaded = lessons.get(folder)
    const place = loaded && { id: loaded.lesson.id, isBuiltIn: loaded.chosenBy !== undefined }
    const archive = numbered?.archiveOf(folder) ?? openArchive(course, place!, loaded!.current!)
    const moved = place ? listFilesOf1_0(course.folder, place.id, ids) : []
    const variants = loaded ? (loaded.variants ?? [loaded]).toReversed() : []
    const wanted = variants.filter(({ isArchived }) => numbered || !isArchived)
    const current = wanted.map((one) => packEdition(archive, one.current!))
    if (numbered) addDrafts(archive, current)
    else for (const entry of current) archive.add(entry)
    const lacksNote =
      numbered !== null &&
      edited.includes(folder) &&
      recordEdit(numbered, folder, { message, rewords: folders?.length === 1 })
    const [{ file, exists }, text] = [archive, archive.text()]
    if (lacksNote || moved.length > 0 || !archive.isSavedAs(text))
      updates.push({
        folder,
        sources: place ? sourcesOf(course, place.id) : [],
        file,
        text,
        isFirst: !exists,
        notes: listUnreleasedNotes(archive),
        lacksNote,
        moved,
      })
  }
  return updates
}

/** Adds entries as drafts. They replace the drafts that were never staged, since nobody else can have had those. */
function addDrafts(archive: Archive, current: readonly Entry[]): void {
  const isUnstaged = createUnstagedFilter(archive)
  archive.remove(
    (entry) => entry['draft'] === true && !current.some((one) => isSameEntry(one, entry)) && isUnstaged(entry),
  )
  for (const entry of current) archive.add({ ...entry, draft: true })
}

/** Writes the archives first, so that an interruption loses no edition. */
export function applyUpdates(updates: readonly Update[]): void {
  for (const { file, text } of updates) {
    try {
      if (text === '') fs.rmSync(file, { force: true })
      else writeAtomic(file, text)
    } catch (error) {
      throw new UsageError(
        `${file} cannot be written (${getErrorMessage(error)}). Make its folder writable, and try again.`,
      )
    }
  }
  for (const file of new Set(updates.flatMap(({ moved }) => moved))) fs.rmSync(file)
}

function completeEditions(course: Course): NumberedEditions {
  const editions = new NumberedEditions(path.join(course.folder, '..'))
  const lost = editions.incomplete().at(-1)
  if (lost === undefined) return editions
  throw new UsageError(
    `edition ${lost} of the lessons can no longer be restored: a released lesson or an archive has been removed, ` +
      'renamed, copied or edited. `git status` shows which. Restore it, or delete the editions.jsonl of a copy.',
  )
}

const sourcesOf = (course: Course, lesson: string): string[] =>
  listSourceFolders(lesson, (id) => {
    const file = path.join(course.folder, id, 'lesson.md')
    return isFile(file) ? fs.readFileSync(file, 'utf8') : ''
  })

/** The lessons to archive. Only the whole course includes the built-in lessons that it has chosen. */
async function lessonsMadeFrom(course: Course, folders?: readonly string[]): Promise<LessonOnDisk[]> {
  const isInCourse = (id: string): boolean => course.lessons.some((one) => one.id === id && !one.isBuiltIn)
  const isWanted = (id: string): boolean =>
    folders?.includes(`lessons/${id}`) ||
    (isInCourse(id) && (!folders || sourcesOf(course, id).some((folder) => folders.includes(folder))))
  const places = course.available.lessons.own
    .filter(isWanted)
    .map((id) => findLessonByFolder(course, path.join(course.folder, id)))
  const builtIn = folders ? [] : course.lessons.filter(({ isBuiltIn }) => isBuiltIn)
  const lessons = await loadBareLessons(course, [...places, ...builtIn])
  const fatal = dedupeProblems(lessons.flatMap((one) => prefixProblemPaths(one.folder, one.fatal)))
  if (fatal.length > 0) throw new UsageError('nothing was archived, because of these problems:', fatal)
  return lessons
}
