import fs from 'node:fs'
import path from 'node:path'
import { formatProblem, UsageError } from '../contract/usage-error.ts'
import { lessonsFolder, readCourse } from '../course/lesson/course.ts'
import { renameWithRetry } from '../course/lesson/rename-with-retry.ts'
import { escapeControlChars } from '../lib/terminal-text.ts'
import { indexSetting } from '../node/packages/index-setting.ts'
import { loadLessonsCached } from '../publish/rebuild/cached-lessons.ts'
import { SiteUpdate } from '../publish/rebuild/site-update.ts'
import { replaceFolder } from '../node/system/files.ts'
import { findCoursePlaceholders } from '../publish/site/placeholders.ts'

/**
 * [SC50] Builds the site that a school serves into its data folder, unless it is there already. Returns its folder.
 * `say` gets the notes of `faultline build`, such as where the course gives away a solution.
 */
export async function buildSchoolSite(
  root: string,
  data: string,
  { solutions, local }: { solutions: boolean; local: boolean },
  say: (note: string) => void,
): Promise<string> {
  const out = path.resolve(data, 'site')
  const options = { local, leftOut: [], index: indexSetting(), isSchool: true }
  const update = new SiteUpdate<string[]>({ lessons: lessonsFolder(root), out, memo: `${out}.key` }, [
    solutions,
    options,
  ])
  const sayAll = (notes: string[]): void => notes.forEach((note) => say(`${escapeControlChars(note)}\n`))
  const earlier = await update.findCurrent()
  if (earlier) {
    sayAll(earlier)
    return out
  }

  const { siteCourse } = await import('../publish/site/course.ts')
  const loaded = await loadLessonsCached(root)
  const course = await update.read(() => siteCourse(root, { loaded, solutions, dealsExams: true, drawsFigures: true }))
  if (course.problems.length > 0) throw new UsageError('the course has problems:', course.problems)
  // A school that has published a placeholder must still start.
  const notes = [...course.notes, ...findCoursePlaceholders(readCourse(root)).map(formatProblem)]
  sayAll(notes)
  function install(folder: string, kept: ReadonlySet<string>): void {
    for (const name of kept) {
      fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
      renameWithRetry(path.join(out, name), path.join(folder, name))
    }
    replaceFolder(folder, out)
  }
  await update.write({ ...course, inPage: { ...course.inPage, audience: 'class' } }, options, install, () => notes)
  return out
}
