import fs from 'node:fs'
import path from 'node:path'
import { UsageError } from '../contract/usage-error.ts'
import { digest } from '../grading/grader.ts'
import { escapeControlChars } from '../lib/terminal-text.ts'
import { indexSetting } from '../node/packages/index-setting.ts'
import { pageForAnyCourse } from '../publish/site/built-page.ts'
import { siteCourse } from '../publish/site/course.ts'
import { webContainerTags } from '../publish/site/isolated-page.ts'
import { makeSite } from '../publish/site/make-site.ts'
import { hashFolder, replaceFolder, sha256, sha256File, writeAtomic } from '../node/system/files.ts'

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
  const course = await siteCourse(root, { solutions, dealsExams: true })
  if (course.problems.length > 0) throw new UsageError('the course has problems:', course.problems)
  for (const note of course.notes) say(`${escapeControlChars(note)}\n`)
  const out = path.resolve(data, 'site')
  const options = { local, leftOut: [], index: indexSetting(), isSchool: true }
  const forClass = { ...course, inPage: { ...course.inPage, audience: 'class' as const } }
  const { page, image } = await pageForAnyCourse()
  const files = [...course.files].map(([name, content]) => [name, sha256(content)])
  const ofFaultline = [hashFolder(page), sha256File(path.join(image, 'manifest.json'))]
  const key = digest([course.look, forClass.inPage, files, options, ofFaultline, webContainerTags()])
  const stamp = `${out}.key`
  if (fs.existsSync(out) && fs.existsSync(stamp) && fs.readFileSync(stamp, 'utf8') === key) return out
  fs.rmSync(stamp, { force: true })
  await makeSite(forClass, out, options, (folder) => replaceFolder(folder, out))
  writeAtomic(stamp, key)
  return out
}
