import fs from 'node:fs'
import path from 'node:path'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { isFile, isFolder, isPassedOver } from '../../course/lesson/lesson-folders.ts'
import { sha256, sha256File } from '../../node/system/files.ts'

/** [K60] Digests of the files from which a course is read. */
export interface CourseDigests {
  /** Of each lesson's folder, by its absolute path. */
  lessons: Map<string, string>
  /** Of what the lessons share, such as course.yaml and the templates, and of which lessons there are. */
  shared: string
  /** Of everything. */
  all: string
  /** Of everything but the archives and locks, which a build writes itself. */
  authored: string
}

/** Other files outside the lessons are never opened. A school's data may be among them, and would lose its lock. */
const OF_COURSE = /\.(yaml|jsonl?|svg|png|webp)$/i
const ARCHIVES = /^[\\/]editions[\\/]|[\\/]editions\.jsonl$/

/** `folder`: the course's lessons/. */
export function digestCourse(folder: string): CourseDigests {
  const root = path.resolve(folder)
  const lessons = new Map<string, string>()
  const shared = describeFolder(path.join(root, '..', 'sandbox-templates'))
  const ofLessons: Line[] = []
  function walk(place: string, depth: number): void {
    if (isFile(path.join(place, 'lesson.md'))) {
      const lines = describeFolder(place)
      lessons.set(place, digestOf(lines))
      ofLessons.push(...lines)
      shared.push([place, 'lesson'])
      if (depth >= 2) return
    }
    for (const [one, entry] of entriesOf(place)) {
      // A milestone can continue a lesson that is only linked into the course.
      if (entry.isDirectory() || (depth < 2 && isFolder(one))) walk(one, depth + 1)
      else if (depth < 2 && OF_COURSE.test(one) && isFile(one)) shared.push([one, sha256File(one)])
    }
    // A folder's name can decide the numbers of the parts.
    if (depth === 1) shared.push([place + path.sep, 'folder'])
  }
  walk(root, 0)
  const all = [...shared, ...ofLessons]
  const isAuthored = ([file]: Line): boolean =>
    path.basename(file) !== PACKAGE_LOCK && !ARCHIVES.test(file.slice(root.length))
  return { lessons, shared: digestOf(shared), all: digestOf(all), authored: digestOf(all.filter(isAuthored)) }
}

type Line = [file: string, content: string]

const digestOf = (lines: readonly Line[]): string => sha256(JSON.stringify(lines))

const entriesOf = (folder: string): [string, fs.Dirent][] =>
  fs
    .readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => name === PACKAGE_LOCK || !isPassedOver(name))
    .map((entry) => [folder + path.sep + entry.name, entry])

function describeFolder(folder: string): Line[] {
  if (!isFolder(folder)) return []
  return entriesOf(folder).flatMap(([place, entry]): Line[] => {
    if (entry.isDirectory()) return [[place, 'folder'], ...describeFolder(place)]
    return [[place, entry.isFile() || isFile(place) ? sha256File(place) : 'other']]
  })
}
