import type { Lesson } from '../../contract/lesson.ts'
import { readLab } from '../../lab/read-lab.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { readArchiveMetadata } from '../../lab/packages/wheel.ts'
import { withPackages } from '../../node/packages/provide-packages.ts'

/** Fetches the packages that a lesson needs in addition to the sandbox's, and names those that it got. */
export async function fetchPackages({ start, solution }: Pick<Lesson, 'start' | 'solution'>): Promise<string[]> {
  const solved = overlay(start, solution)
  const { packages = {} } = await withPackages(null, solved, readLab(solved).lab ?? readLab(start).lab!)
  return Object.values(packages)
    .map((archive) => readArchiveMetadata(archive).name)
    .sort()
}
