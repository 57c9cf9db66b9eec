import path from 'node:path'
import { writeAtomic } from '../src/node/system/files.ts'
import { fetchNpmPackage } from '../src/node/system/npm-package.ts'
import { CACHE } from '../src/node/system/paths.ts'
import type { Step } from './steps.ts'

/** ReDoc, which FastAPI shows at /redoc: the single file that its page loads, for the preview. */
const PACKAGE = {
  name: 'redoc@2.5.4',
  integrity: 'sha512-M6jWhG1qoBnH6TFmzJnstyCZ87HmOY/UzDm78mHiYihEdlV/YcS9ogOo1NlElnJMeLsyxHFe2yFc4sNjHTrABQ==',
}
const FILES = {
  'package/bundles/redoc.standalone.js': 'redoc.standalone.js',
  'package/bundles/redoc.standalone.js.LICENSE.txt': 'LIBRARIES',
  'package/LICENSE': 'LICENSE',
}

export const REDOC = path.join(CACHE, 'redoc')

export function redocStep(): Step {
  return {
    name: 'ReDoc',
    inputs: [PACKAGE.name, PACKAGE.integrity],
    outputs: Object.values(FILES).map((name) => path.join(REDOC, name)),
    run() {
      const read = fetchNpmPackage(PACKAGE)
      for (const [from, to] of Object.entries(FILES)) writeAtomic(path.join(REDOC, to), read(from))
    },
  }
}
