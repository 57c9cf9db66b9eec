import fs from 'node:fs'
import path from 'node:path'
import { plural } from '../../lib/plural.ts'
import { isForClass } from '../../contract/lesson.ts'
import { sizeOfFolder } from '../../publish/site/finish-site.ts'
import { makeSite } from '../../publish/site/make-site.ts'
import { unneededParts, type OptionalPart } from '../../publish/site/optional-parts.ts'
import { megabytes } from '../../node/system/files.ts'
import { serve } from '../../publish/site/serve.ts'
import { listShadeCorrections } from '../../course/lesson/palette.ts'
import { archivePublished } from '../../grading/editions/publish.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { untilInterrupted } from '../../node/interrupt.ts'
import { formatScormAdvice } from '../../publish/lms/scorm-advice.ts'
import { platformOrigin, siteAddress } from '../../publish/lms/launcher.ts'
import { buildCourseOutline } from '../../publish/lms/outline.ts'
import { assertReplaceablePackage, type PackageKind } from '../../publish/lms/package.ts'
import { writePackage } from '../../publish/lms/write-package.ts'
import { openInBrowser } from '../open/browser.ts'
import { indexSetting } from '../../node/packages/index-setting.ts'
import { dim, printLine, strong } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { siteCourse } from '../../publish/site/course.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { lockOutput } from '../../node/output/lock.ts'
import { OWN_FILES, readContents, writeOwnFiles } from '../../node/output/own-files.ts'
import { assertPackageKeepsWork, assertSiteKeepsWork } from '../../publish/lms/earlier-build.ts'
import { listScos } from '../../publish/lms/scorm.ts'
import { assertSiteFolder, SITE } from '../../publish/site/site-folder.ts'
import { recordCourseId } from '../new/course-id.ts'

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
  } = options
  if (perLesson && lms !== 'scorm')
    throw new UsageError('--per-lesson needs --lms scorm. A cmi5 package always has a unit for each lesson.')
  if (options.hostedAt !== undefined && lms === undefined)
    throw new UsageError('--hosted-at needs --lms scorm or --lms cmi5. For the site itself, use --allow-platform.')
  const site = options.hostedAt === undefined ? undefined : siteAddress(options.hostedAt)
  const origins = options.allowPlatform?.map(platformOrigin)
  const root = courseAt(dir)
  using lock = lockOutput(out)
  if (lms === undefined) assertSiteFolder(out)
  else assertReplaceablePackage(out)
  // A package that only opens a site has no lessons in it.
  const solutions = site !== undefined || (options.solutions ?? !isForClass(readCourse(root).settings))
  let course = await siteCourse(root, { solutions })
  if (course.problems.length > 0)
    throw new UsageError('the course has problems, so no site was built:', course.problems)
  if (course.inPage.cards.length === 0)
    throw new UsageError(`${dir} has no lessons yet. Begin one: npx faultline new lesson PART "Title"`)
  const outline = buildCourseOutline(course)
  const hosted = origins && { origins, course: outline.name }
  const scos = lms === 'scorm' ? listScos(outline, perLesson) : null
  if (lms === undefined) assertSiteKeepsWork(out, hosted?.course)
  else assertPackageKeepsWork(out, outline.name, scos)
  // The site's version depends on course.yaml.
  if ((lms ?? hosted) && recordCourseId(root, outline.name)) course = await siteCourse(root, { solutions })
  if (course.look.colour !== undefined)
    for (const line of listShadeCorrections(course.look.colour))
      process.stderr.write(`${path.join(root, 'lessons', 'course.yaml')}: ${line}\n`)
  for (const note of course.notes) printLine(`${escapeControlChars(note)}\n`)
  if (!solutions && options.solutions === undefined) printLine(`${FOR_CLASS}\n`)
  const archived = await archivePublished(root)
  if (archived !== '') process.stderr.write(`${archived}\n`)
  const told = `${escapeControlChars(course.look.title ?? 'The course')}, ${plural(course.inPage.cards.length, 'lesson')}: ${out}`
  const leftOut =
    everything || site !== undefined ? [] : unneededParts(course.lessons, { isPackage: lms !== undefined })
  const index = indexSetting()
  if (lms !== undefined) {
    await writePackage(course, path.resolve(out), { kind: lms, local, perLesson, leftOut, index, site })
    printLine(
      `${told}, ${sizeText(fs.statSync(out).size)}. Upload it to your learning platform as a ${NAMES[lms]} package.`,
    )
    sayLeftOut(leftOut)
    if (site === undefined) printLine(`\n${escapeControlChars(index.note)}`)
    else printLine(`\nIt opens ${site}. Build that site with --allow-platform and the address of your platform.`)
    if (scos) printLine(`\n${formatScormAdvice(scos)}`)
    return OK
  }
  let size = 0
  await makeSite(course, path.resolve(out), { local, leftOut, index, hosted }, (folder) => {
    writeOwnFiles(out, SITE, readContents(folder))
    size = sizeOfFolder(folder) + fs.statSync(path.join(out, OWN_FILES)).size
  })
  printLine(
    `${told}, ${megabytes(size)}.${local ? '' : ' Any static host can serve this folder (docs/teaching/DEPLOY.md).'}`,
  )
  if (origins) printLine(`Packages built with --hosted-at can open it from ${origins.join(', ')}.`)
  sayLeftOut(leftOut)
  printLine(`\n${escapeControlChars(index.note)}`)
  // Another build may update the site while it is shown.
  lock.release()
  if (open) await show(out)
  return OK
}

const FOR_CLASS = 'The course is for a class. To let learners see the solutions, build with --solutions.'

const sizeText = (bytes: number): string => (bytes < 1e6 ? `${Math.round(bytes / 1e3)} kB` : megabytes(bytes))

function sayLeftOut(parts: readonly OptionalPart[]): void {
  if (parts.length === 0) return
  printLine(`\nLeft out, because no lesson needs it:\n${parts.map(({ name }) => `  ${name}`).join('\n')}`)
  printLine('If learners are to use these in projects of their own, build with --everything.')
}

const NAMES: Record<PackageKind, string> = { scorm: 'SCORM 1.2', cmi5: 'cmi5' }

async function show(folder: string): Promise<void> {
  const server = await serve({ root: path.resolve(folder), port: PORT })
  printLine(`\n  It is at ${strong(server.url)}\n  ${dim('Press Ctrl-C to stop.')}`)
  openInBrowser(server.url)
  await untilInterrupted()
  await server.close()
}

/** Returns the folder that contains lessons/. The user may also give lessons/ itself. */
function courseAt(dir: string): string {
  const root = path.basename(path.resolve(dir)) === 'lessons' ? path.join(dir, '..') : dir
  if (fs.existsSync(path.join(root, 'lessons'))) return root
  throw new UsageError(
    `${dir} is not a course: it has no folder lessons/. To begin one: npx faultline new course DIR "Title of its first part"`,
  )
}
