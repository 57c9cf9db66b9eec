import fs from 'node:fs'
import path from 'node:path'
import { PLATFORM_PAGE } from '../../contract/lms-launcher.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { readPlatformCourse } from '../site/page.ts'
import { readFromPackage, scosOfPackage } from './package.ts'
import { describeLostScos } from './scorm-advice.ts'

/** [K41] Refuses a build that would take from learners what they have done with the build that it replaces. */

const NEW_ACTIVITY = 'If no learner has used it, delete it. For a new activity, choose another file with --out.'

/** `course`: the course's name on the platform. `scos`: those of the new package; null for cmi5. */
export function assertPackageKeepsWork(out: string, course: string, scos: readonly string[] | null): void {
  const lost = scos && describeLostScos(scosOfPackage(out), scos)
  if (lost) throw new UsageError(`${out} ${lost}\n${NEW_ACTIVITY}`)
  assertSameCourse(out, readFromPackage(out, 'index.html'), course, NEW_ACTIVITY)
}

/** `course`: undefined if no platform is to open the new site. */
export function assertSiteKeepsWork(out: string, course: string | undefined): void {
  const page = path.join(out, PLATFORM_PAGE)
  const text = fs.existsSync(page) ? fs.readFileSync(page, 'utf8') : ''
  const wayOut = `If no platform uses the site any more, delete ${page}.`
  if (course !== undefined) assertSameCourse(out, text, course, wayOut)
  else if (readPlatformCourse(text) !== undefined)
    throw new UsageError(`learning platforms open the site in ${out}, so build it with --allow-platform.\n${wayOut}`)
}

function assertSameCourse(out: string, page: string, course: string, wayOut: string): void {
  const earlier = readPlatformCourse(page)
  if (earlier === undefined || earlier === course) return
  throw new UsageError(
    `${out} stores learners' work under a different course id, so this build would not find it. ` +
      `If it is the same course, put this line into lessons/course.yaml:\n  id: ${earlier}\n${wayOut}`,
  )
}
