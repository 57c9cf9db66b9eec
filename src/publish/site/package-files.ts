import { readFile } from 'node:fs/promises'
import type { OfflineNeeds } from '../../contract/offline.ts'
import type { LessonOnDisk } from '../../course/lesson/load.ts'
import type { ServedPackage } from '../../lab/packages/site.ts'
import { nameInSite } from '../../lib/site-file.ts'
import { packagesOfCourse } from '../../node/packages/course-packages.ts'
import { offlineNeeds } from './offline-needs.ts'
import { quickXz, tryXz } from './xz.ts'

/** Archives of at least this many bytes are compressed. That of `openai` shrinks from 22 MB to 2. */
const LARGE = 200_000

export interface PackageFiles {
  list: ServedPackage[]
  /** The lessons that use any of them. The others need not load the code that finds a lab's packages. */
  lessons: string[]
  /** By their paths in the site. */
  files: Map<string, Uint8Array>
  needs: OfflineNeeds
}

/** [P10] Returns what a site has of the Python packages that its lessons need in addition to the sandbox's. */
export async function packageFiles(all: readonly LessonOnDisk[], { isQuick = false } = {}): Promise<PackageFiles> {
  const xzOf = isQuick ? quickXz : tryXz
  const { list, packages, users } = await packagesOfCourse(all)
  const needs = offlineNeeds(all, packages)
  const files = new Map<string, Uint8Array>()
  for (const [i, one] of list.entries()) {
    const archive = packages[one.key]!
    const needed = needs.packages[i]!
    const made = archive.length < LARGE ? null : await xzOf({ name: needed.path, bytes: archive, isMemory: false })
    const xz = made === null ? null : await readFile(made)
    if (xz) {
      one.compressed = { size: archive.length, xz: xz.length }
      needed.xz = xz.length
    }
    needed.parts = [...new Set(users.get(one.key)!.map(({ part }) => part.id))]
    files.set(nameInSite(needed), xz ?? archive)
  }
  return { list, lessons: [...new Set([...users.values()].flat().map(({ id }) => id))], files, needs }
}
