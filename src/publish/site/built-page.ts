import path from 'node:path'
import { run } from '../../node/bootstrap/run.mjs'
import { UsageError } from '../../contract/usage-error.ts'
import { ANY_COURSE_PAGE, IMAGE, ROOT, UNPACKED_DIST } from '../../node/system/paths.ts'
import { encodeXz, type XzSource } from './xz.ts'

/**
 * In a copy of the source, the page is rebuilt if the sources have changed. The installed command has the finished
 * page, and replaces this module with src/cli/installed/built-page.ts.
 */
async function build(option: '--local' | '--any-course'): Promise<void> {
  const code = await run(process.execPath, [path.join(ROOT, 'tools/build.ts'), option], { stdio: ['ignore', 2, 2] })
  if (code !== 0) throw new UsageError('the page could not be built. The reason is printed above.')
}

/** Returns the folders with the files of a page that works for any course. */
export async function pageFolders(): Promise<string[]> {
  await build('--local')
  return UNPACKED_DIST
}

/** Returns the folder of a page without a course, and that of the sandbox, which must lie beside it. */
export async function pageForAnyCourse(): Promise<{ page: string; image: string }> {
  await build('--any-course')
  return { page: ANY_COURSE_PAGE, image: IMAGE }
}

/** Makes the xz files that a site asks for. */
export const ensureXzFile: XzSource = (job) => encodeXz(job)
