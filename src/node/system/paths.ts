import path from 'node:path'
import { fileURLToPath } from 'node:url'

/** The project's folders as absolute paths. Every tool takes them from here. */
export const ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..')
export const CACHE = path.join(ROOT, '.cache')
export const DIST = path.join(ROOT, 'dist')
/**
 * A page without a course, into which src/publish/site puts one. It has the sandbox's worker script, but not the sandbox.
 */
export const ANY_COURSE_PAGE = path.join(CACHE, 'page')
export const PYODIDE = path.join(ROOT, 'node_modules', 'pyodide')
/** The sandbox image. It is git-ignored. A site has it compressed (src/publish/site/pack-image.ts). */
export const IMAGE = path.join(ROOT, 'public', 'sandbox')
/** The files from which the editor knows Python. They are git-ignored too. */
export const EDITOR = path.join(ROOT, 'public', 'editor')
/** The folders to serve to a browser on this machine: dist/, but with the large files uncompressed, which is faster. */
export const UNPACKED_DIST = [path.join(ROOT, 'public'), DIST]
export const WHEELS = path.join(CACHE, 'wheels')
export const LOCK = path.join(ROOT, 'python', 'requirements.lock')
