import { stringify } from 'yaml'
import type { Files } from '../../contract/files.ts'
import { readFiles } from '../../course/lesson/load.ts'
import { filesUnder } from '../../course/lesson/overlay.ts'
import { inFolder } from './folders.ts'
import type { Manifest } from './manifest.ts'

/** Copies one lesson's withheld checks, in the layout of --withheld. */
export async function withheldChecks(dir: string, lesson: string): Promise<Files> {
  const files = await readFiles(dir, [])
  const checks = [lesson, lesson.slice(lesson.indexOf('/') + 1)].map((name) => filesUnder(files, `${name}/checks`))
  return inFolder(`${lesson}/checks`, Object.assign({}, ...checks) as Files)
}

/** [AG3] The grading.yaml for one submission. */
export const gradingYaml = ({ lesson, withheldSeeds, editions }: Manifest, seeds?: Record<string, number>): string =>
  stringify({ seeds: withheldSeeds, lessons: { [lesson]: { seeds, editions } } })
