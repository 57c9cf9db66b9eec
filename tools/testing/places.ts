import path from 'node:path'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'

/** Lists the test files, and where each one runs. */
export type Runner = 'node' | 'browser'

const IN_BROWSER = /^tests\/browser\/.*\.spec\.ts$/
const IN_NODE = /^tests\/.*\.test\.tsx?$/

/** Returns the runner of a test file; null if it has none. */
export const runnerOf = (file: string): Runner | null =>
  IN_BROWSER.test(file) ? 'browser' : IN_NODE.test(file) ? 'node' : null

let known: string[] | undefined

/** Returns the paths of all test files. */
export const testFiles = (): string[] =>
  (known ??= listFiles(path.join(ROOT, 'tests'))
    .map((name) => `tests/${name}`)
    .filter((name) => /\.(test|spec)\.tsx?$/.test(name)))
