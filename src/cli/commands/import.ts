import { stat } from 'node:fs/promises'
import path from 'node:path'
import type { Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { loadLessons } from '../../course/lesson/load.ts'
import { plural } from '../../lib/plural.ts'
import { OK, formatFolderProblem } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { readFolder } from '../../node/read-folder.ts'
import { TUTORIAL } from '../import/course.ts'
import { fromTutorialKit } from '../import/tutorialkit.ts'
import { printLine } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { writeNewFolder } from '../../node/output/new-folder.ts'

/** `faultline import tutorialkit DIR`: makes a new course, and lists what could not be converted. */
export async function importTutorialKit(dir: string, { out }: { out: string }): Promise<number> {
  if (!(await isFolder(path.join(dir, TUTORIAL))))
    throw new UsageError(`${dir} is not a TutorialKit course: it has no ${TUTORIAL}. Pass the folder above src/.`)
  const { files, lessons, lost } = fromTutorialKit(await readCourse(dir))
  if (lessons === 0)
    throw new UsageError(`${path.join(dir, TUTORIAL)} has no lessons: a lesson is a folder with a content.md.`)
  writeNewFolder(out, files)
  const broken = (await loadLessons(out)).filter(({ problems }) => problems.length > 0)
  sayList('Not imported:', lost, dir)
  sayList(
    'Fix these problems before the page can show the lessons:',
    broken.flatMap(({ lesson, problems }) =>
      problems.map((one) => ({ ...one, file: path.join('lessons', lesson.id, one.file) })),
    ),
    out,
  )
  printLine(
    `${plural(lessons, 'lesson')} in ${out}, ${lessons - broken.length} of them ready. Their checks only compare files with the solution, so replace them with checks of behaviour.\n\nNext, in ${out}: npx faultline check`,
  )
  return OK
}

/** Prints each way out only once, because the problems of a course repeat. */
function sayList(heading: string, problems: readonly SourceProblem[], folder: string): void {
  const helped = new Set<string>()
  const lines = problems.map((one) => {
    const help = helped.has(one.help) ? '' : one.help
    helped.add(help)
    return escapeControlChars(formatFolderProblem({ ...one, help }, folder))
  })
  if (lines.length > 0) printLine(`${heading}\n${lines.join('\n')}\n`)
}

/** Reads the files that make up a course, without those of the site around it. */
async function readCourse(dir: string): Promise<Files> {
  const files: Files = {}
  for (const folder of ['src/content', 'src/templates', 'public']) {
    if (!(await isFolder(path.join(dir, folder)))) continue
    const reading = await readFolder(path.join(dir, folder))
    for (const [name, file] of Object.entries(reading.files)) files[`${folder}/${name}`] = file
  }
  return files
}

const isFolder = (place: string): Promise<boolean> =>
  stat(place).then(
    (found) => found.isDirectory(),
    () => false,
  )
