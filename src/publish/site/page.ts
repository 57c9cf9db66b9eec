import { AUTHORING } from '../../contract/authoring-library.ts'
import type { CourseInPage } from '../../course/lesson/course-in-page.ts'
import { SCHOOL_TAG } from '../../contract/school.ts'
import { escapeHtml } from '../../lib/escape-html.ts'
import { PLATFORM_PAGE } from '../../contract/lms-launcher.ts'
import { sha256 } from '../../node/system/files.ts'
import { isolatedPage } from './isolated-page.ts'
import { replaceOrThrow, withBranding, type CourseBranding } from './branding.ts'

/** Reads a file of the page that was built without a course. */
export type ReadPage = (name: string) => string

/**
 * How the page reports its learner's results to a learning platform (LMS); see src/page/school/platform/adapters. `course`: a name that
 * is unique on the platform.
 */
export interface PlatformOfPage {
  kind: 'scorm' | 'cmi5'
  course: string
}

/** For a site that launchers open: the origins of the platforms to which it reports, and the course's name there. */
export interface HostedPage {
  origins: readonly string[]
  course: string
}

interface OfCourse {
  look: CourseBranding
  inPage: CourseInPage
  added: readonly string[]
  platform?: PlatformOfPage | undefined
  hosted?: HostedPage | undefined
  isSchool?: boolean | undefined
}

/** Returns the files of the page that depend on the course. `added`: the names of the course's own files. */
export function pageFiles(
  read: ReadPage,
  { look, inPage, added, platform, hosted, isSchool }: OfCourse,
): Map<string, string> {
  const page = withPlatform(indexPage(read('index.html'), look, inPage), platform)
  const index = isSchool ? replaceOrThrow(page, /<\/head>/, `<meta name="${SCHOOL_TAG}"></head>`) : page
  const forLaunchers = hosted && [[PLATFORM_PAGE, withPlatform(index, { kind: 'hosted', ...hosted })] as const]
  return new Map<string, string>([
    ['index.html', index],
    ...(forLaunchers ?? []),
    ['isolated.html', isolatedPage(index)],
    ['app.webmanifest', manifest(read('app.webmanifest'), look)],
    ['service-worker.js', serviceWorker(read('service-worker.js'), inPage, hosted ? [...added, PLATFORM_PAGE] : added)],
  ])
}

function indexPage(page: string, look: CourseBranding, inPage: CourseInPage): string {
  // `</script>` would end the script, so the data must not contain any <.
  const withCourse = replaceOrThrow(
    page,
    /(?<=<script type="application\/json" id="course">)[^<]*/,
    JSON.stringify(inPage).replaceAll('<', '\\u003c'),
  )
  return withBranding(
    replaceOrThrow(withCourse, /(?<=, lessons = )\{\}/, JSON.stringify(inPage.lessons).replaceAll('<', '\\u003c')),
    look,
  )
}

function withPlatform(page: string, platform?: { kind: string; course: string; origins?: readonly string[] }): string {
  if (platform === undefined) return page
  const origins = platform.origins ? ` data-origins="${escapeHtml(platform.origins.join(' '))}"` : ''
  const tag = `<meta name="learning-platform" content="${platform.kind}" data-course="${platform.course}"${origins}>`
  return replaceOrThrow(page, /<\/head>/, `${tag}</head>`)
}

/** Returns the course's name in a page that `withPlatform` has made. */
export const readPlatformCourse = (page: string): string | undefined =>
  /<meta name="learning-platform"[^>]* data-course="([^"]+)"/.exec(page)?.[1]

function manifest(
  text: string,
  { language, icon, ownName, title = ownName, summary = ownName }: CourseBranding,
): string {
  const own = {
    ...(title !== undefined && { name: title, short_name: title, ...language }),
    ...(summary !== undefined && { description: summary }),
    ...(icon && { icons: [icon] }),
  }
  return JSON.stringify({ ...(JSON.parse(text) as object), ...own }, null, 2)
}

/**
 * Updates the list of files that the service worker stores for offline use. tools/vite/offline.ts writes its first
 * line.
 */
function serviceWorker(script: string, { version }: CourseInPage, added: readonly string[]): string {
  const [, list = ''] = /^self\.page=(.*);$/m.exec(script) ?? []
  const page = JSON.parse(list) as { version: string; files: string[] }
  const files = [...page.files, ...added.filter((name) => !['packages', AUTHORING].includes(name.split('/')[0]!))]
  // Use the course's version from index.html, because the page's first script is the same for every version of the
  // course.
  const own = { ...page, version: sha256(page.version + version).slice(0, 12), entry: version, files }
  return replaceOrThrow(script, /^self\.page=.*$/m, `self.page=${JSON.stringify(own)};`)
}
