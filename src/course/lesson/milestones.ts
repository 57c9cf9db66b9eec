import { basename, dirname, join, resolve } from 'node:path'
import { textOf, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { builtInFolder, type Course } from './course.ts'
import { isFile } from './lesson-folders.ts'
import { readFront } from './frontmatter.ts'
import type { EarlierMilestone } from './inherit-files.ts'

const HELP = 'Name the previous milestone by its folder under lessons/, such as `continues: 01-basics/09-project-1`.'

/**
 * [D16] Follows `continues` from the lesson in `folder` back to the first milestone of its project, and returns the
 * milestones in their order. Each is looked for in the course of the one that names it, and then among the built-in
 * lessons.
 */
export async function earlierMilestones(
  folder: string,
  files: Files,
  course: Course,
  read: (folder: string) => Promise<Files>,
  problems: SourceProblem[],
): Promise<EarlierMilestone[]> {
  const own = frontOf(files)
  const refuse = (message: string, help = HELP): [] => {
    problems.push({ file: 'lesson.md', line: own.lineOf('continues'), key: 'continues', message, help })
    return []
  }
  const earlier: EarlierMilestone[] = []
  const seen = [idOf(folder)]
  for (let [from, id] = [folder, own.data?.continues]; id !== undefined;) {
    const found = folderOf(id, from, course)
    if (found === undefined) return refuse(`there is no lesson ${id}`)
    if (seen.includes(id)) return refuse(`the milestones form a circle: ${[...seen, id].join(' continues ')}`)
    const theirs = await read(found)
    const { data } = frontOf(theirs)
    if (data === null) return refuse(`the frontmatter of ${id} has a mistake`, `Run \`faultline check ${found}\`.`)
    if (data.continues === undefined && !data.project)
      return refuse(`${id} is not a milestone`, 'Add `project: true` to the frontmatter of the first milestone.')
    seen.push(id)
    earlier.unshift({ id, files: theirs, retires: data.retires ?? [] })
    ;[from, id] = [found, data.continues]
  }
  return earlier
}

const frontOf = (files: Files) => readFront(textOf(files, 'lesson.md') ?? '', 'lesson.md', [])

const idOf = (folder: string): string => `${basename(dirname(resolve(folder)))}/${basename(resolve(folder))}`

function folderOf(id: string, from: string, course: Course): string | undefined {
  const beside = join(from, '..', '..', id)
  if (isFile(join(beside, 'lesson.md'))) return beside
  return course.available.lessons.builtIn.includes(id) ? builtInFolder(course, id) : undefined
}
