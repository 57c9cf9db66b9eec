import path from 'node:path'
import { writeAtomic } from '../src/node/system/files.ts'
import { readNpmPackage } from '../src/node/system/npm-package.ts'
import { CACHE } from '../src/node/system/paths.ts'
import type { Step } from './steps.ts'
import { REDOC_PACKAGE } from './sandbox/npm-archives.ts'

const FILES = {
  'package/bundles/redoc.standalone.js': 'redoc.standalone.js',
  'package/bundles/redoc.standalone.js.LICENSE.txt': 'LIBRARIES',
  'package/LICENSE': 'LICENSE',
}

export const REDOC = path.join(CACHE, 'redoc')

export function redocStep(): Step {
  return {
    name: 'ReDoc',
    inputs: [REDOC_PACKAGE.name, REDOC_PACKAGE.integrity],
    outputs: Object.values(FILES).map((name) => path.join(REDOC, name)),
    run() {
      const read = readNpmPackage(REDOC_PACKAGE)
      for (const [from, to] of Object.entries(FILES)) writeAtomic(path.join(REDOC, to), read(from))
    },
  }
}
