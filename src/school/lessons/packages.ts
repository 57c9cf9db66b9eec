import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { listRequirementProblems } from '../../lab/packages/package-notes.ts'
import { resolveServices, withSitePackages, type Site } from '../../lab/packages/site.ts'
import { packagesOfCourse } from '../../node/packages/course-packages.ts'
import { preinstalledPackages } from '../../node/packages/preinstalled.ts'
import type { SchoolCourse } from '../course/school-course.ts'

const REFUSAL = { reason: 'is neither in the sandbox nor in a lesson of this course', isTemporary: true }

let inSandbox: Site['here'] | undefined
const sites = new WeakMap<SchoolCourse, Site>()

async function siteWith(lessons: Parameters<typeof packagesOfCourse>[0]): Promise<Site> {
  const { list, packages } = await packagesOfCourse(lessons)
  inSandbox ??= [...(await preinstalledPackages()).values()]
  return { here: inSandbox, packages: list, get: async (key) => packages[key]! }
}

async function siteOf(course: SchoolCourse): Promise<Site> {
  if (sites.has(course)) return sites.get(course)!
  const lessons = readCourse(course.folder).lessons.flatMap(({ id, folder }) => {
    const lesson = course.lessons.get(id)?.lesson
    return lesson ? [{ lesson, folder }] : []
  })
  return sites.set(course, await siteWith(lessons)).get(course)!
}

/** A sentence for each package that the files ask for, and that the site lacks. */
async function lackedBy(site: Site, files: Files, lab: Lab): Promise<string[]> {
  const asked = new Set<string>()
  const services = await resolveServices(files, lab, site, 'lesson', async ({ name }) => (asked.add(name), REFUSAL))
  const problems = services.flatMap((service) => {
    const lacking = service?.resolution.lacking.filter(({ requirement }) => asked.has(requirement.name)) ?? []
    return service ? listRequirementProblems({ ...service.declared, unread: [] }, { lacking }) : []
  })
  return [...new Set(problems.map(({ file, line, message }) => `${file}:${line}: ${message}`))]
}

/** [SC107] Gives a lab the packages that learners' pages have. It never fetches one that only an upload names. */
export async function withCoursePackages(course: SchoolCourse, files: Files, lab: Lab): Promise<Lab> {
  // Most lessons need nothing beyond the sandbox, and the course's packages take a while to read.
  const bare = await siteWith([])
  if ((await lackedBy(bare, files, lab)).length === 0) return withSitePackages(files, lab, bare)
  const site = await siteOf(course)
  const lacking = await lackedBy(site, files, lab)
  if (lacking.length === 0) return withSitePackages(files, lab, site)
  const way =
    'Uploaded lessons cannot install new packages. Remove them, or have the lesson added to the course’s folder.'
  throw new UsageError([...lacking, way].join('\n'))
}
