import fs from 'node:fs'
import path from 'node:path'
import { PACKAGE_LOCK } from '../../src/contract/packages.ts'
import { sha256File } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Step } from '../steps.ts'

/**
 * Fetches and compiles the packages that lessons have locked, before the page has read the lessons and asks for them.
 * If one is unavailable, the page's build tries again and reports it.
 */
export function lessonPackagesStep(): Step {
  const locks = fs
    .globSync(`lessons/*/*/${PACKAGE_LOCK}`, { cwd: ROOT })
    .sort()
    .map((file) => path.join(ROOT, file))
  return {
    name: 'Python packages of lessons',
    inputs: locks.map(sha256File),
    outputs: [],
    async run() {
      const { fetchLocked } = await import('../../src/node/packages/fetch-locked.ts')
      await fetchLocked(locks.map((file) => fs.readFileSync(file, 'utf8')).join('\n'))
    },
  }
}
