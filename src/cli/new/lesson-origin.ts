import path from 'node:path'
import { draftToFolder } from '../../authoring/editing/draft.ts'
import { withLocked } from '../../authoring/editing/edit-text.ts'
import { projectDraft } from '../../authoring/editing/new-drafts.ts'
import { namesOfChecks } from '../../contract/check-names.ts'
import { getFileText, selectTextFiles, type Files } from '../../contract/files.ts'
import { selectPytestFiles } from '../../contract/folder.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { BUILT_IN } from '../../course/lesson/built-in.ts'
import { readFrontmatter } from '../../course/lesson/frontmatter.ts'
import { isFolder } from '../../course/lesson/lesson-folders.ts'
import { readFiles, readTemplates } from '../../course/lesson/load.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { runnableLesson } from '../../node/find-lessons.ts'

/** [G7] Returns a lesson that starts as a template, with the template's checks. `root`: the folder that has lessons/. */
export async function draftFromTemplate(title: string, name: string, root: string): Promise<Files> {
  const templates = await readTemplates([BUILT_IN, root])
  if (!Object.hasOwn(templates, name))
    throw new UsageError(`there is no template ${name}. The templates: ${formatCodeList(Object.keys(templates))}.`)
  const folder = [root, BUILT_IN].map((one) => path.join(one, 'sandbox-templates', name)).find(isFolder)!
  const template = { name, files: templates[name]! }
  const checks = selectTextFiles(selectPytestFiles(await readFiles(folder, [])))
  const draft = projectDraft({
    title,
    files: { ...template.files, ...checks },
    requests: [],
    faults: [],
    points: namesOfChecks(checks).length,
    program: chooseProgram(Object.keys(template.files), name),
    template,
  })
  return draftToFolder(draft).files
}

/** [G7] Returns a lesson that starts as another's solution, with that lesson's checks, requests, faults and locks. */
export async function draftFromLesson(title: string, given: string, root: string): Promise<Files> {
  const { lesson, folder } = await runnableLesson(given)
  if (lesson.sitting) throw new UsageError(`${given} is a drill or an exam, so it has no solution to start from.`)
  const own = await readFiles(folder, [])
  const { template: name, locked } = readFrontmatter(getFileText(own, 'lesson.md')!, 'lesson.md', []).data!
  const base = name === undefined ? undefined : (await readTemplates([BUILT_IN, root]))[name]
  const solved = overlay(buildStarterFiles(lesson), lesson.solution)
  const { requests, faults, checks, points } = lesson
  const draft = projectDraft({
    title,
    files: { ...solved, ...checks },
    requests,
    faults,
    points,
    program: chooseProgram([...lesson.open, ...Object.keys(lesson.solution)], given),
    ...(base && { template: { name: name!, files: base } }),
  })
  return {
    ...draftToFolder(draft).files,
    ...(locked && { 'lesson.md': withLocked(getFileText(draft, 'lesson.md')!, locked) }),
    ...(own['world.ts'] !== undefined && { 'world.ts': own['world.ts'] }),
  }
}

function chooseProgram(paths: readonly string[], origin: string): string {
  const program =
    paths.find((one) => /(^|\/)main\.py$/.test(one)) ?? paths.find((one) => one.endsWith('.py')) ?? paths[0]
  if (program === undefined) throw new UsageError(`${origin} has no files to start from.`)
  return program
}
