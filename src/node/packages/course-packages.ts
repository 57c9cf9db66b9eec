import type { Packages } from '../../contract/lab.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { readLab } from '../../lab/read-lab.ts'
import type { LessonOnDisk } from '../../course/lesson/load.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import type { ServedPackage } from '../../lab/packages/site.ts'
import { readArchiveMetadata } from '../../lab/packages/wheel.ts'
import { sha256 } from '../system/files.ts'
import { withPackagesOrWarn } from './provide-packages.ts'

/**
 * Returns the Python packages that a course's lessons need in addition to the sandbox's: those of each starter and
 * solution, as `faultline check` runs them. `users`: the lessons that need each, by its key.
 */
export async function packagesOfCourse(
  lessons: readonly Pick<LessonOnDisk, 'lesson' | 'folder'>[],
): Promise<{ list: ServedPackage[]; packages: Packages; users: Map<string, Lesson[]> }> {
  const packages: Packages = {}
  const users = new Map<string, Lesson[]>()
  for (const { lesson, folder } of lessons) {
    for (const files of [lesson.start, overlay(lesson.start, lesson.solution)]) {
      const { lab } = readLab(files)
      const own = (lab && (await withPackagesOrWarn(folder, files, lab)).packages) ?? {}
      Object.assign(packages, own)
      for (const key of Object.keys(own)) users.set(key, [...(users.get(key) ?? []), lesson])
    }
  }
  const list = Object.entries(packages).map(([key, archive]) => ({
    ...readArchiveMetadata(archive),
    key,
    archiveSha256: sha256(archive),
  }))
  return { list, packages, users }
}
