import fs from 'node:fs'
import path from 'node:path'
import { plural } from '../../lib/plural.ts'
import { finishSite } from '../site/finish-site.ts'
import { listFiles, megabytes, replaceFolder, writeAtomic } from '../system/files.ts'
import { keepPackedOnly } from '../site/pack-image.ts'
import { Progress } from '../system/step-progress.ts'
import { serve } from '../site/serve.ts'
import { correctionsOf } from '../../course/lesson/palette.ts'
import { archiveEditions } from '../editions/course.ts'
import { OK, UsageError } from '../errors.ts'
import { untilInterrupted } from '../interrupt.ts'
import { adviceOn, warningOn } from '../lms/advice.ts'
import { outlineOf } from '../lms/outline.ts'
import { packageSite, refuseOtherFile, scosOfPackage, type PackageKind } from '../lms/package.ts'
import { openInBrowser } from '../open/browser.ts'
import { dim, plain, say, strong } from '../print.ts'
import { packSandbox, pageForAnyCourse } from '../site/built-page.ts'
import { siteCourse, type SiteCourse } from '../site/course.ts'
import { pageFiles, type PlatformOfPage } from '../site/page.ts'

export interface BuildCommand {
  out?: string
  lms?: PackageKind
  perLesson?: boolean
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
    local = false,
    open = false,
  } = options
  if (perLesson && lms !== 'scorm')
    throw new UsageError('--per-lesson needs --lms scorm. A cmi5 package always has a unit for each lesson.')
  const root = courseAt(dir)
  if (lms === undefined) refuseOther(out)
  else refuseOtherFile(out)
  const course = await siteCourse(root, { solutions: options.solutions })
  if (course.problems.length > 0)
    throw new UsageError('the course has problems, so no site was built:', course.problems)
  if (course.inPage.cards.length === 0)
    throw new UsageError(`${dir} has no lessons yet. Begin one: npx faultline new lesson PART "Title"`)
  if (course.look.colour !== undefined)
    for (const line of correctionsOf(course.look.colour))
      process.stderr.write(`${path.join(root, 'lessons', 'course.yaml')}: ${line}\n`)
  for (const note of course.notes) say(`${plain(note)}\n`)
  const archived = await archiveEditions(root, course.lessons)
  if (archived !== '') process.stderr.write(`${archived}\n`)
  const told = `${plain(course.look.title ?? 'The course')}, ${plural(course.inPage.cards.length, 'lesson')}: ${out}`
  if (lms !== undefined) {
    const before = scosOfPackage(out)
    await writePackage(course, path.resolve(out), lms, { local, perLesson })
    say(`${told}, ${megabytes(fs.statSync(out).size)}. Upload it to your learning platform as a ${NAMES[lms]} package.`)
    if (lms === 'scorm') {
      const scos = scosOfPackage(out)
      say(`\n${adviceOn(scos)}`)
      const warning = warningOn(before, scos)
      if (warning !== null) process.stderr.write(`\nwarning: ${warning}\n`)
    }
    return OK
  }
  await makeSite(course, path.resolve(out), { local }, (folder) => replaceFolder(folder, path.resolve(out)))
  const size = listFiles(out)
    .filter((name) => !/\.(br|gz)$/.test(name))
    .reduce((sum, name) => sum + fs.statSync(path.join(out, name)).size, 0)
  say(`${told}, ${megabytes(size)}.${local ? '' : ' Any static host can serve this folder (docs/teaching/DEPLOY.md).'}`)
  if (open) await show(out)
  return OK
}

const NAMES: Record<PackageKind, string> = { scorm: 'SCORM 1.2', cmi5: 'cmi5' }

function writePackage(
  course: SiteCourse,
  out: string,
  kind: PackageKind,
  { local, perLesson }: { local: boolean; perLesson: boolean },
): Promise<void> {
  const outline = outlineOf(course)
  return makeSite(course, out, { local, platform: { kind, course: outline.name } }, (folder) => {
    keepPackedOnly(path.join(folder, 'sandbox'))
    writeAtomic(out, packageSite(kind, outline, folder, { perLesson }))
  })
}

async function show(folder: string): Promise<void> {
  const server = await serve({ root: path.resolve(folder), port: PORT })
  say(`\n  It is at ${strong(server.url)}\n  ${dim('Press Ctrl-C to stop.')}`)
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

/** Refuses to replace anything but an older site. */
function refuseOther(out: string): void {
  const names = fs.existsSync(out) ? fs.readdirSync(out) : []
  if (names.length === 0 || ['index.html', 'service-worker.js', 'sandbox'].every((name) => names.includes(name))) return
  throw new UsageError(
    `${out} is not empty, and is no site of a course. Name another folder with --out, so that nothing in this one is lost.`,
  )
}

/** Builds the site beside `out`, and passes its folder to `finish`. */
async function makeSite(
  { look, inPage, files }: SiteCourse,
  out: string,
  { local, platform }: { local: boolean; platform?: PlatformOfPage },
  finish: (folder: string) => void,
): Promise<void> {
  const { page, image } = await pageForAnyCourse()
  const next = `${out}.next`
  fs.rmSync(next, { recursive: true, force: true })
  const progress = new Progress('Site')
  try {
    fs.cpSync(page, next, { recursive: true })
    copySandbox(image, path.join(next, 'sandbox'))
    const own = pageFiles((name) => fs.readFileSync(path.join(page, name), 'utf8'), {
      look,
      inPage,
      added: [...files.keys()],
      platform,
    })
    for (const [name, content] of [...files, ...own]) {
      fs.mkdirSync(path.dirname(path.join(next, name)), { recursive: true })
      fs.writeFileSync(path.join(next, name), content)
    }
    if (!local) {
      // Brotli would take most of a minute, and few hosts serve such files. The page itself unpacks gzip.
      await finishSite(next, progress, ['gz'])
      await packSandbox(path.join(next, 'sandbox'))
    }
    finish(next)
  } finally {
    fs.rmSync(next, { recursive: true, force: true })
    progress.end()
  }
}

/** Only the command compiles packages, so the site does not need these. */
const OF_COMMAND = new Set(['python_stdlib.zip', 'pyodide-lock.json'])

function copySandbox(image: string, folder: string): void {
  for (const name of listFiles(image)) {
    if (OF_COMMAND.has(name)) continue
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    fs.copyFileSync(path.join(image, name), path.join(folder, name))
  }
}
