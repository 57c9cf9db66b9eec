import path from 'node:path'
import type { SourceProblem } from '../../contract/lab.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { loadLessonAt, readFiles, type LessonOnDisk } from '../../course/lesson/load.ts'
import { digestCourse, type CourseDigests } from './course-digests.ts'
import { memoFile, readMemo, writeMemo } from './memo-file.ts'
import { stampOfFaultline } from './stamps.ts'

interface Memo {
  loaded: LessonOnDisk
  /** The folders that it was read from, with their digests. A built-in one has none: it belongs to Faultline. */
  sources: [folder: string, digest: string | undefined][]
}

const isCurrent = ({ sources }: Memo, { lessons }: CourseDigests): boolean =>
  sources.every(([folder, digest]) => lessons.get(folder) === digest)

/** [K62] Like `loadLessons`, but reads only the lessons whose files have changed since the last time. */
export async function loadLessonsCached(root: string): Promise<LessonOnDisk[]> {
  const course = readCourse(root)
  // The folder may be anything, and of any size.
  if (course.lessons.length === 0) return []
  const digests = digestCourse(course.folder)
  // The short course depends on the tasks of its last lesson. Paths in a lesson are relative to the working directory.
  const key = JSON.stringify([
    stampOfFaultline(),
    digests.shared,
    course.shortCourse,
    course.problems,
    process.cwd(),
    course.folder,
  ])
  const lessons: LessonOnDisk[] = []
  const fresh = new Map<string, Memo>()
  for (const place of course.lessons) {
    const file = memoFile('lesson', path.resolve(course.folder), place.id)
    let memo = readMemo<Memo>(file, key + place.folder)
    if (memo === undefined || !isCurrent(memo, digests)) {
      const sources: Memo['sources'] = []
      const read = (folder: string, problems: SourceProblem[]) => {
        sources.push([path.resolve(folder), digests.lessons.get(path.resolve(folder))])
        return readFiles(folder, problems)
      }
      memo = { loaded: await loadLessonAt(place, course, { read }), sources }
      if (memo.loaded.problems.length === 0) fresh.set(file, memo)
    }
    lessons.push(memo.loaded)
  }
  // If a file was saved meanwhile, nobody knows which version has been read.
  if (fresh.size > 0 && digestCourse(course.folder).all === digests.all)
    for (const [file, memo] of fresh) writeMemo(file, key + memo.loaded.folder, memo)
  return lessons
}
