import fs from 'node:fs'
import path from 'node:path'
import { isForClass } from '../../contract/lesson.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { readCourse } from '../../course/lesson/course.ts'
import type { LessonOnDisk } from '../../course/lesson/load.ts'
import { listShadeCorrections } from '../../course/lesson/palette.ts'
import { archivePublished } from '../../grading/editions/publish.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { readContents, writeOwnFiles } from '../../node/output/own-files.ts'
import type { IndexSetting } from '../../node/packages/index-setting.ts'
import { megabytes } from '../../node/system/files.ts'
import { assertPackageKeepsWork, assertSiteKeepsWork } from '../../publish/lms/earlier-build.ts'
import { buildCourseOutline } from '../../publish/lms/outline.ts'
import { assertReplaceablePackage, type PackageKind } from '../../publish/lms/package.ts'
import { formatScormAdvice } from '../../publish/lms/scorm-advice.ts'
import { listScos } from '../../publish/lms/scorm.ts'
import { writePackage } from '../../publish/lms/write-package.ts'
import { loadLessonsCached } from '../../publish/rebuild/cached-lessons.ts'
import type { SiteUpdate } from '../../publish/rebuild/site-update.ts'
import { siteCourse, type SiteCourse } from '../../publish/site/course.ts'
import { unneededParts, type OptionalPart } from '../../publish/site/optional-parts.ts'
import { findCoursePlaceholders } from '../../publish/site/placeholders.ts'
import { SITE } from '../../publish/site/site-folder.ts'
import { recordCourseId } from '../new/course-id.ts'
import { printLine } from '../output/print.ts'
import { printRemarks, type Remarks, type SiteReport } from '../output/site-report.ts'

/** The part of `faultline build` that reads the course, and so runs only if there is something to build. */
interface Request {
  /** The course as the user has named it, and the folder that contains its lessons/. */
  dir: string
  root: string
  out: string
  everything: boolean
  local: boolean
  solutions: boolean | undefined
  index: IndexSetting
}

export async function buildSite(
  request: Request & { origins: string[] | undefined },
  update: SiteUpdate<SiteReport>,
): Promise<SiteReport> {
  const { root, out, everything, local, index, origins } = request
  let read = await update.read(() => readForSite(request))
  const hosted = origins && { origins, course: buildCourseOutline(read.course).name }
  assertSiteKeepsWork(out, hosted?.course)
  // The site's version depends on course.yaml.
  if (hosted && recordCourseId(root, hosted.course)) read = await readForSite(request)
  const { course, remarks } = await announce(root, read)
  const leftOut = everything ? [] : unneededParts(course.lessons, { isPackage: false })
  return update.write(
    course,
    { local, leftOut, index, hosted },
    (folder, kept) => writeOwnFiles(out, { ...SITE, isKept: (name) => kept.has(name) }, readContents(folder)),
    (size) => ({
      remarks,
      result: [
        `${describe(course, out)}, ${megabytes(size)}.${local ? '' : ' Any static host can serve this folder (docs/teaching/DEPLOY.md).'}`,
        ...(origins ? [`Packages built with --hosted-at can open it from ${origins.join(', ')}.`] : []),
        ...describeLeftOut(leftOut),
        `\n${escapeControlChars(index.note)}`,
      ],
    }),
  )
}

export async function buildPackage(
  request: Request & { kind: PackageKind; perLesson: boolean; site: string | undefined },
): Promise<void> {
  const { root, out, everything, local, index, kind, perLesson, site } = request
  assertReplaceablePackage(out)
  // A package that only opens a site has no lessons in it.
  const wanted = site === undefined ? request : { ...request, solutions: true }
  let read = await readForSite(wanted)
  const outline = buildCourseOutline(read.course)
  const scos = kind === 'scorm' ? listScos(outline, perLesson) : null
  assertPackageKeepsWork(out, outline.name, scos)
  if (recordCourseId(root, outline.name)) read = await readForSite(wanted)
  const { course } = await announce(root, read)
  const leftOut = everything || site !== undefined ? [] : unneededParts(course.lessons, { isPackage: true })
  await writePackage(course, path.resolve(out), { kind, local, perLesson, leftOut, index, site })
  printLine(
    `${describe(course, out)}, ${sizeText(fs.statSync(out).size)}. Upload it to your learning platform as a ${NAMES[kind]} package.`,
  )
  for (const line of describeLeftOut(leftOut)) printLine(line)
  if (site === undefined) printLine(`\n${escapeControlChars(index.note)}`)
  else printLine(`\nThe package opens ${site}. Build that site with --allow-platform and your platform's URL.`)
  if (scos) printLine(`\n${formatScormAdvice(scos)}`)
}

interface ReadCourse {
  loaded: LessonOnDisk[]
  course: SiteCourse
  remarks: Remarks
}

async function readForSite({ dir, root, solutions: chosen }: Request): Promise<ReadCourse> {
  const outline = readCourse(root)
  const placeholders = findCoursePlaceholders(outline)
  if (placeholders.length > 0) throw new UsageError('the course is not finished, so no site was built:', placeholders)
  const solutions = chosen ?? !isForClass(outline.settings)
  const loaded = await loadLessonsCached(root)
  const course = await siteCourse(root, { loaded, solutions, drawsFigures: true })
  if (course.problems.length > 0)
    throw new UsageError('the course has problems, so no site was built:', course.problems)
  if (course.inPage.cards.length === 0)
    throw new UsageError(`${dir} has no lessons yet. Create one: npx faultline new lesson PART "Title"`)
  const corrections = course.look.colour === undefined ? [] : listShadeCorrections(course.look.colour)
  const remarks = {
    warnings: corrections.map((line) => `${path.join(root, 'lessons', 'course.yaml')}: ${line}`),
    notes: [
      ...course.notes.map((note) => escapeControlChars(note)),
      ...(!solutions && chosen === undefined ? [FOR_CLASS] : []),
    ],
  }
  return { loaded, course, remarks }
}

/** Once nothing refuses the build: prints the remarks, and archives the lessons. */
async function announce(root: string, read: ReadCourse): Promise<ReadCourse> {
  printRemarks(read.remarks)
  const archived = await archivePublished(root, read.loaded)
  if (archived !== '') process.stderr.write(`${archived}\n`)
  return read
}

const FOR_CLASS = 'The course is for a class. To let learners see the solutions, build with --solutions.'

const NAMES: Record<PackageKind, string> = { scorm: 'SCORM 1.2', cmi5: 'cmi5' }

const describe = ({ look, inPage }: SiteCourse, out: string): string =>
  `${escapeControlChars(look.title ?? 'The course')}, ${plural(inPage.cards.length, 'lesson')}: ${out}`

const sizeText = (bytes: number): string => (bytes < 1e6 ? `${Math.round(bytes / 1e3)} kB` : megabytes(bytes))

const describeLeftOut = (parts: readonly OptionalPart[]): string[] =>
  parts.length === 0
    ? []
    : [
        `\nLeft out, because no lesson needs it:\n${parts.map(({ name }) => `  ${name}`).join('\n')}`,
        'To let learners use these in their own projects, build with --everything.',
      ]
