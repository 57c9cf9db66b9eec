import fs from 'node:fs'
import path from 'node:path'
import { getErrorMessage } from '../../lib/error-message.ts'
import { encodeXz, xzName, type XzJob } from '../../publish/site/xz.ts'
import { unpackedFolder } from './packed/folder.ts'
import { CACHE, IMAGE, ROOT } from './paths.ts'

/** The package contains the finished page, which src/publish/site/built-page.ts builds in the project. */
const page = async (): Promise<string> => path.join(await unpackedFolder(ROOT, 'page', CACHE), 'site')

export const pageFolders = async (): Promise<string[]> => [await page(), path.dirname(IMAGE)]
export const pageForAnyCourse = async (): Promise<{ page: string; image: string }> => ({
  page: await page(),
  image: IMAGE,
})

let hasWarned = false

/** The package file has nearly all of these, and an installation from source none. Python makes the others. */
export async function ensureXzFile(job: XzJob): Promise<string | null> {
  const shipped = path.join(ROOT, 'packed', xzName(job))
  if (fs.existsSync(shipped)) return shipped
  return encodeXz(job).catch((error: unknown) => {
    if (!hasWarned)
      process.stderr.write(
        `warning: the site will be larger, because xz compression is not available. ${getErrorMessage(error)}\n`,
      )
    hasWarned = true
    return null
  })
}
