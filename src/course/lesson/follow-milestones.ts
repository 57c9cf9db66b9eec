import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { readFrontmatter } from './frontmatter.ts'
import type { EarlierMilestone } from './inherit-files.ts'

const HELP = 'Name the previous milestone by its folder under lessons/, such as `continues: 01-basics/09-project-1`.'

/** A lesson's files. `place` says where they are, for messages and for finding the lesson that they continue. */
export interface PlacedLesson {
  place: string
  files: Files
}

/** [D16] Follows `continues` back to the first milestone of a project, and returns the milestones in their order. */
export async function followMilestones(
  lesson: PlacedLesson & { id: string },
  find: (id: string, from: string) => Promise<PlacedLesson | undefined>,
  problems: SourceProblem[],
): Promise<EarlierMilestone[]> {
  const own = frontOf(lesson.files)
  const refuse = (message: string, help = HELP): [] => {
    problems.push({ file: 'lesson.md', line: own.lineOf('continues'), key: 'continues', message, help })
    return []
  }
  const earlier: EarlierMilestone[] = []
  const seen = [lesson.id]
  for (let [from, id] = [lesson.place, own.data?.continues]; id !== undefined;) {
    const found = await find(id, from)
    if (found === undefined) return refuse(`there is no lesson ${id}`)
    if (seen.includes(id)) return refuse(`the milestones form a cycle: ${[...seen, id].join(' continues ')}`)
    const { place, files } = found
    const { data } = frontOf(files)
    if (data === null) return refuse(`the frontmatter of ${id} has an error`, `Run \`faultline check ${place}\`.`)
    if (data.continues === undefined && !data.project)
      return refuse(`${id} is not a milestone`, 'Add `project: true` to the frontmatter of the first milestone.')
    seen.push(id)
    earlier.unshift({ id, files, retires: data.retires ?? [] })
    ;[from, id] = [place, data.continues]
  }
  return earlier
}

const frontOf = (files: Files) => readFrontmatter(getFileText(files, 'lesson.md') ?? '', 'lesson.md', [])
