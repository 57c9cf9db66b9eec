import path from 'node:path'
import { draftToFolder } from '../../authoring/editing/draft.ts'
import { withKeysOf } from '../../authoring/editing/edit-text.ts'
import { applyFirstDraw } from '../../authoring/editing/editor-files.ts'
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
import { warnOnce } from '../../node/warnings.ts'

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

/** The keys that say how a lesson's services run and which edits count, and that therefore go with its files. */
const INHERITED = ['editable', 'locked', 'machinesDiffer', 'runtime', 'seeds'] as const

/** [G7] Returns a lesson that starts as another's solution, with that lesson's checks, requests and faults. */
export async function draftFromLesson(title: string, given: string, root: string): Promise<Files> {
  const { lesson, folder, drawn } = await runnableLesson(given)
  if (lesson.sitting) throw new UsageError(`${given} is a drill or an exam, so it has no solution to start from.`)
  const own = await readFiles(folder, [])
  if (drawn) warnOnce(describeVariant(given, drawn))
  const front = readFrontmatter(getFileText(applyFirstDraw(own), 'lesson.md')!, 'lesson.md', []).data!
  const { template: name } = front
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
    'lesson.md': withKeysOf(getFileText(draft, 'lesson.md')!, front, INHERITED),
    ...(own['world.ts'] !== undefined && { 'world.ts': own['world.ts'] }),
  }
}

function describeVariant(given: string, drawn: Record<string, string>): string {
  const values = Object.entries(drawn).map(([name, value]) => `${name} ${value}`)
  return `warning: ${given} has variants, and only its first is copied: ${values.join(', ')}. To give the new lesson variants, add \`draw\` to its lesson.md, and write drawn_NAME in place of each value.`
}

function chooseProgram(paths: readonly string[], origin: string): string {
  const program =
    paths.find((one) => /(^|\/)main\.py$/.test(one)) ?? paths.find((one) => one.endsWith('.py')) ?? paths[0]
  if (program === undefined) throw new UsageError(`${origin} has no files to start from.`)
  return program
}
