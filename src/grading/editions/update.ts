import fs from 'node:fs'
import path from 'node:path'
import { EARLIER_EDITIONS } from '../../contract/earlier-editions.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { Archive } from '../../course/lesson/archive/archive.ts'
import { lessonEntry } from '../../course/lesson/archive/lesson-entries.ts'
import { isNumbered, NumberedEditions } from '../../course/lesson/archive/numbered-editions.ts'
import { listSourceFolders } from '../../course/lesson/archive/source-folders.ts'
import { findLessonByFolder, type Course } from '../../course/lesson/course.ts'
import { readEarlierEditions } from '../../course/lesson/earlier-editions.ts'
import { isFile } from '../../course/lesson/lesson-folders.ts'
import { loadBareLessons, type LessonOnDisk } from '../../course/lesson/load.ts'
import { prefixProblemPaths, dedupeProblems } from '../../node/find-lessons.ts'
import { courseVersion, faultlineVersion } from '../../node/versions.ts'
import { getCourseArchivePath, readArchive, writeArchive } from './archive.ts'
import { saveArchive } from './save.ts'
import { sittingEntry, listArchivedEditions, type ArchivedEdition } from './sitting-entries.ts'
import { addDrafts, currentEntries, type Versions } from './update-lesson.ts'
import { listUnreleasedNotes, recordEdit } from './edition-notes.ts'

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
  /** The earlier-editions.json or editions.json whose editions it takes over. */
  moved: string[]
}

export interface ArchiveRequest {
  /** As in `Update`; the whole course if there are none. */
  folders?: readonly string[]
  message?: string | undefined
}

/** [D42] Works out how to bring the archives of some folders up to date, and of the lessons made from them. */
export async function planUpdates(course: Course, { folders, message }: ArchiveRequest = {}): Promise<Update[]> {
  const numbered = isNumbered(course) ? completeEditions(course) : null
  const shared = readArchive(getCourseArchivePath(course.folder))
  const lessons = await lessonsMadeFrom(course, folders)
  const edited = numbered ? (folders ?? numbered.folders) : []
  let versions: Promise<Versions> | undefined
  const updates: Update[] = []
  for (const folder of new Set([...edited, ...lessons.keys()])) {
    const loaded = lessons.get(folder)
    const archive = numbered?.archiveOf(folder) ?? Archive.ofLesson(loaded!.folder)
    const moved = loaded ? takeOver(archive, loaded, shared, course) : []
    if (loaded) {
      // Reading them proves that this version understands them.
      listArchivedEditions(archive)
      const current = await currentEntries(archive, loaded, () => (versions ??= versionsOf(course)))
      if (numbered) addDrafts(archive, current)
      else for (const entry of current) archive.add(entry)
    }
    const lacksNote =
      numbered !== null &&
      edited.includes(folder) &&
      recordEdit(numbered, folder, { message, rewords: folders?.length === 1 })
    const [{ file, exists }, text] = [archive, archive.text()]
    if (lacksNote || moved.length > 0 || !archive.isSavedAs(text))
      updates.push({
        folder,
        sources: loaded ? sourcesOf(course, loaded.lesson.id) : [],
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

/** Writes the archives first, so that an interruption loses no edition. */
export function applyUpdates(course: Course, updates: readonly Update[]): void {
  for (const { file, text } of updates) {
    if (text === '') fs.rmSync(file)
    else saveArchive(file, text)
  }
  const shared = getCourseArchivePath(course.folder)
  for (const file of new Set(updates.flatMap(({ moved }) => moved))) {
    const isLeft = ({ edition }: ArchivedEdition): boolean =>
      !updates.some(({ folder }) => folder === `lessons/${edition.lesson}`)
    const left = file === shared ? readArchive(file).filter(isLeft) : []
    if (left.length > 0) writeArchive(file, left)
    else fs.rmSync(file)
  }
}

const versionsOf = async ({ folder }: Course): Promise<Versions> => ({
  course: await courseVersion(folder),
  faultline: await faultlineVersion(),
})

function completeEditions(course: Course): NumberedEditions {
  const editions = new NumberedEditions(path.join(course.folder, '..'))
  const lost = editions.incomplete().at(-1)
  if (lost === undefined) return editions
  throw new UsageError(
    `edition ${lost} of the lessons can no longer be restored: a released lesson or an archive has been removed, ` +
      'renamed, copied or edited. `git status` shows which. Put it back, or delete the editions.jsonl of a copy.',
  )
}

const sourcesOf = (course: Course, lesson: string): string[] =>
  listSourceFolders(lesson, (id) => {
    const file = path.join(course.folder, id, 'lesson.md')
    return isFile(file) ? fs.readFileSync(file, 'utf8') : ''
  })

/** The course's own lessons by their folders. */
async function lessonsMadeFrom(course: Course, folders?: readonly string[]): Promise<Map<string, LessonOnDisk>> {
  const isInCourse = (id: string): boolean => course.lessons.some((one) => one.id === id && !one.isBuiltIn)
  const isWanted = (id: string): boolean =>
    folders?.includes(`lessons/${id}`) ||
    (isInCourse(id) && (!folders || sourcesOf(course, id).some((folder) => folders.includes(folder))))
  const places = course.available.lessons.own
    .filter(isWanted)
    .map((id) => findLessonByFolder(course, path.join(course.folder, id)))
  const lessons = await loadBareLessons(course, places)
  const fatal = dedupeProblems(lessons.flatMap((one) => prefixProblemPaths(one.folder, one.fatal)))
  if (fatal.length > 0) throw new UsageError('nothing was archived, because of these problems:', fatal)
  return new Map(lessons.map((one) => [`lessons/${one.lesson.id}`, one]))
}

/** Adds the editions that `new edition`, `check --fix` and `build` have stored elsewhere. Returns those files. */
function takeOver(
  archive: Archive,
  { folder, lesson }: LessonOnDisk,
  shared: ArchivedEdition[],
  course: Course,
): string[] {
  const file = path.join(folder, EARLIER_EDITIONS)
  const earlier = isFile(file) ? { [EARLIER_EDITIONS]: fs.readFileSync(file, 'utf8').replace(/^\uFEFF/, '') } : null
  for (const edition of readEarlierEditions(earlier ?? {}, []).reverse()) archive.add(lessonEntry(archive, edition))
  const sittings = shared.filter(({ edition }) => edition.lesson === lesson.id)
  for (const one of sittings) archive.add(sittingEntry(archive, one))
  return [...(earlier ? [file] : []), ...(sittings.length > 0 ? [getCourseArchivePath(course.folder)] : [])]
}
