import fs from 'node:fs'
import path from 'node:path'
import { messageOf } from '../../lib/error-message.ts'
import { FIRST } from '../site/pack-image.ts'
import { encodeXz, xzName, type XzJob } from '../site/xz.ts'
import { DIST, IMAGE, ROOT } from './paths.ts'

/** The package contains the finished page, which src/cli/site/built-page.ts builds in the project. */
export const pageFolders = (): Promise<string[]> => Promise.resolve([DIST, path.join(ROOT, 'public')])
export const pageForAnyCourse = (): Promise<{ page: string; image: string }> =>
  Promise.resolve({ page: DIST, image: IMAGE })

/** Returns the xz files that the package contains, and makes the others if this machine has Python. */
export async function xzOf(job: XzJob): Promise<string | null> {
  const shipped = job.name === FIRST ? path.join(ROOT, 'first', FIRST) : path.join(ROOT, 'xz', xzName(job))
  if (fs.existsSync(shipped)) return shipped
  // A package may have been made without this file. Visitors then fetch the parts one by one.
  if (job.name === FIRST) return null
  return encodeXz(job).catch((error: unknown) => {
    if (!hasWarned)
      process.stderr.write(`warning: the zip will be larger, because it needs Python for xz. ${messageOf(error)}\n`)
    hasWarned = true
    return null
  })
}

let hasWarned = false
