import fs from 'node:fs'
import path from 'node:path'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { untilInterrupted } from '../../node/interrupt.ts'
import { platformOrigin, siteAddress } from '../../publish/lms/launcher.ts'
import type { PackageKind } from '../../publish/lms/package.ts'
import { openInBrowser } from '../open/browser.ts'
import { indexSetting } from '../../node/packages/index-setting.ts'
import { dim, printLine, strong } from '../output/print.ts'
import { lockOutput } from '../../node/output/lock.ts'
import { memoFile } from '../../publish/rebuild/memo-file.ts'
import { SiteUpdate } from '../../publish/rebuild/site-update.ts'
import { assertSiteFolder } from '../../publish/site/site-folder.ts'
import { printRemarks, type SiteReport } from '../output/site-report.ts'

export interface BuildCommand {
  out?: string
  lms?: PackageKind
  perLesson?: boolean
  hostedAt?: string
  allowPlatform?: string[]
  everything?: boolean
  local?: boolean
  solutions?: boolean
  open?: boolean
}

/** The port to try first when the site is served. */
const PORT = 4173

/** Loading the code that reads lessons takes longer than finding that a site is current. */
const loadBuilder = () => import('./build-course.ts')

/**
 * `faultline build COURSE`: builds the course's own site, as static files for any host or as a package for a learning
 * platform.
 */
export async function buildCommand(dir: string, options: BuildCommand): Promise<number> {
  const {
    lms,
    out = lms === undefined ? 'site' : 'course.zip',
    perLesson = false,
    everything = false,
    local = false,
    open = false,
    solutions,
  } = options
  if (perLesson && lms !== 'scorm')
    throw new UsageError('--per-lesson needs --lms scorm. A cmi5 package always has a unit for each lesson.')
  if (options.hostedAt !== undefined && lms === undefined)
    throw new UsageError('--hosted-at needs --lms scorm or --lms cmi5. For the site itself, use --allow-platform.')
  const site = options.hostedAt === undefined ? undefined : siteAddress(options.hostedAt)
  const origins = options.allowPlatform?.map(platformOrigin)
  const root = courseAt(dir)
  const request = { dir, root, out, everything, local, solutions, index: indexSetting() }
  using lock = lockOutput(out)
  if (lms !== undefined) {
    await (await loadBuilder()).buildPackage({ ...request, kind: lms, perLesson, site })
    return OK
  }
  assertSiteFolder(out)
  const places = { lessons: path.join(root, 'lessons'), out, memo: memoFile('site', path.resolve(out)) }
  const update = new SiteUpdate<SiteReport>(places, [request, origins])
  let report = await update.findCurrent()
  if (report) {
    printRemarks(report.remarks)
    process.stderr.write('  Site: already up to date\n')
  } else report = await (await loadBuilder()).buildSite({ ...request, origins }, update)
  for (const line of report.result) printLine(line)
  // Another build may update the site while it is shown.
  lock.release()
  if (open) await show(out)
  return OK
}

async function show(folder: string): Promise<void> {
  const { serve } = await import('../../publish/site/serve.ts')
  const server = await serve({ root: path.resolve(folder), port: PORT })
  printLine(`\n  The site is at ${strong(server.url)}\n  ${dim('Press Ctrl-C to stop.')}`)
  openInBrowser(server.url)
  await untilInterrupted()
  await server.close()
}

/** Returns the folder that contains lessons/. The user may also give lessons/ itself. */
function courseAt(dir: string): string {
  const root = path.basename(path.resolve(dir)) === 'lessons' ? path.join(dir, '..') : dir
  if (fs.existsSync(path.join(root, 'lessons'))) return root
  throw new UsageError(
    `${dir} is not a course: it has no lessons/ folder. To create one: npx faultline new course DIR "Title of its first part"`,
  )
}
