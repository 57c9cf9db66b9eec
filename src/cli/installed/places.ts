import path from 'node:path'
import { UNPACKED_VARIABLE } from './home.ts'
import { CACHE, ROOT, UNPACKED } from './paths.ts'

/** The locations of the sandbox's parts in the installed command. Replaces src/node/sandbox/places.ts. */
const at = (place: string): string => path.join(ROOT, place)

export const IMAGE = path.join(UNPACKED, 'public/sandbox/')
export const PROGRAM = [at('dist/'), at('package.json')]
export const CHILD = at('dist/child.js')
export const COMPILED: string | null = path.join(CACHE, 'node/')
export const PACKAGES: string | null = path.join(CACHE, 'packages/')
export const KEPT = Object.fromEntries(
  ['swagger-ui-bundle.js', 'swagger-ui.css', 'redoc.standalone.js'].map((name) => [
    name,
    path.join(UNPACKED, 'pages', name),
  ]),
)
export const LOCATING = { XDG_CACHE_HOME: path.dirname(CACHE), [UNPACKED_VARIABLE]: UNPACKED }
