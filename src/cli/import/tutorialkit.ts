import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { listSourceLessons } from './course.ts'
import { lessonFiles, templateFiles, templateFolder, resolveTemplateName } from './lesson.ts'

export interface ImportedCourse {
  /** The files of the new course. */
  files: Files
  lessons: number
  /** What could not be converted, with its place in the old files. */
  lost: SourceProblem[]
}

/** Converts a TutorialKit course (tutorialkit.dev, version 1) into a course. `files`: its src/ and public/. */
export function fromTutorialKit(files: Files): ImportedCourse {
  const lost: SourceProblem[] = []
  const sources = listSourceLessons(files, lost)
  const addresses = new Map(sources.map(({ address, id }) => [address, id]))
  const made: Files = {}
  const add = (folder: string, more: Files): void => {
    for (const [name, file] of Object.entries(more)) made[`${folder}/${name}`] = file
  }
  for (const source of sources) {
    made[`lessons/${source.id.split('/')[0]!}/module.yaml`] = `title: ${JSON.stringify(source.part)}\n`
    add(`lessons/${source.id}`, lessonFiles(files, source, addresses, lost))
  }
  for (const name of new Set(sources.map(resolveTemplateName))) {
    add(`sandbox-templates/${templateFolder(name)}`, templateFiles(files, name))
    const file = `src/templates/${name}/package.json`
    if (getFileText(files, file) !== undefined)
      lost.push({
        file,
        line: 1,
        key: '',
        message: 'its packages are not installed: a lab has no npm',
        help: 'The files are served as they are.',
      })
  }
  return { files: made, lessons: sources.length, lost }
}
