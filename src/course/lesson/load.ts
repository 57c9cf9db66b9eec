import { readFile, stat } from 'node:fs/promises'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { decodeText } from '../../contract/decode-text.ts'
import { ARCHIVE } from '../../contract/edition.ts'
import { toFileContent, getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { listArchivedEditions, withHistory } from './archive/history.ts'
import { LAST_EDITION_OF_1_1, LESSON_FILE_OF_1_0 } from './archive/restore.ts'
import { withEngineOf1_1 } from '../editions/editions-of-1-1.ts'
import { BUILT_IN } from './built-in.ts'
import { BUILT_IN_LESSONS, findLessonByFolder, readCourse, type Course, type CourseLesson } from './course.ts'
import { placeOnPath } from './core-path.ts'
import { placeInShortCourse } from './short-course.ts'
import { skillsOfLesson } from './skills.ts'
import { listFolderEntries, listSubfolders, isFile, isFolder } from './lesson-folders.ts'
import { loadMarkdownExtras } from './markdown-extras.ts'
import { withoutBody } from './frontmatter.ts'
import { applyGuardSetting } from './guards.ts'
import { inLanguage } from './language.ts'
import { lessonsOfPart } from './lesson-order.ts'
import type { LessonTargets } from './links.ts'
import { earlierMilestones } from './milestones.ts'
import { readOpening } from './part-opening.ts'
import { parseVariants } from './parse-variants.ts'
import { addLessonFile } from './read-file.ts'
import { partSchema } from './schema.ts'
import { findMovedCheck } from './split-lessons.ts'
import { provideWorldKit } from './world-imports.ts'
import { readYaml } from './yaml.ts'

/** A lesson that was read from disk. The paths of its problems are relative to `folder`. */
export type LessonOnDisk = LoadedLesson & { folder: string }

/** Loads every lesson of a course, in order. `root` is the folder that contains lessons/ (or lessons/ itself). */
export async function loadLessons(root: string): Promise<LessonOnDisk[]> {
  const course = readCourse(root)
  const loaded: LessonOnDisk[] = []
  for (const lesson of course.lessons) loaded.push(await loadLessonAt(lesson, course))
  return loaded
}

/**
 * Loads one lesson; `dir` is lessons/NN-part/NN-lesson. `chosenBy`: for a built-in lesson, the course that has chosen
 * it. Throws if there is no lesson.md. All other errors are in `problems`.
 */
export async function loadLesson(dir: string, chosenBy?: string): Promise<LessonOnDisk> {
  if (!isFile(join(dir, 'lesson.md'))) {
    const rule = 'A lesson is a folder lessons/NN-part/NN-lesson/ (see docs/teaching/AUTHORING.md).'
    throw new Error(`${dir} is not a lesson: there is no lesson.md in it. ${rule}`)
  }
  const course = readCourse(chosenBy ?? dir)
  return loadLessonAt({ ...findLessonByFolder(course, dir), folder: dir }, course)
}

/**
 * Loads only what learners' work depends on, which is several times faster: no text, steps, mutants or reviews. Of the
 * problems, only the fatal ones mean anything.
 */
export async function loadBareLessons(course: Course, places: readonly CourseLesson[]): Promise<LessonOnDisk[]> {
  const loaded: LessonOnDisk[] = []
  const byRoot = new Map<string, Record<string, Files>>()
  for (const place of places) {
    const root = findTemplateRoot(place, course)
    if (!byRoot.has(root)) byRoot.set(root, await readTemplates([BUILT_IN, root]))
    loaded.push(await loadLessonAt(place, course, { read: readBareFiles, templates: byRoot.get(root)! }))
  }
  return loaded
}

/** A course's template must not change a built-in lesson that uses one of the same name. */
export const findTemplateRoot = ({ folder, isBuiltIn }: CourseLesson, course: Course): string =>
  isBuiltIn ? join(folder, '..', '..', '..') : join(course.folder, '..')

async function readBareFiles(folder: string, problems: SourceProblem[]): Promise<Files> {
  const files = await readFiles(folder, problems, ['steps', 'mutants', 'reviews'])
  return { ...files, 'lesson.md': withoutBody(getFileText(files, 'lesson.md') ?? '') }
}

interface Sources {
  read?: (folder: string, problems: SourceProblem[]) => Promise<Files>
  templates?: Record<string, Files>
}

/** Loads a lesson at its place in a course. `read` is used for each lesson's folder that it is made from. */
export async function loadLessonAt(
  place: CourseLesson,
  course: Course,
  { read = readFiles, templates }: Sources = {},
): Promise<LessonOnDisk> {
  const { id, order, title, folder, isBuiltIn } = place
  const unreadable: SourceProblem[] = []
  const files = await read(folder, unreadable)
  const unlinked = new Set<string>()
  const { part, opening, ...ofPart } = await readPart(place, course, unlinked)
  const loaded = parseVariants(files, {
    id,
    order,
    title,
    part,
    templates: templates ?? (await readTemplates([BUILT_IN, findTemplateRoot(place, course)])),
    ...collectLinkTargets(course, id, isBuiltIn),
    unlinked,
    continued: await earlierMilestones(folder, files, course, (other) => read(other, []), unreadable),
    extras: await loadMarkdownExtras(getFileText(files, 'lesson.md') ?? ''),
  })
  const ofSplit: SourceProblem[] = []
  const movedCheck = await findMovedCheck(loaded.lesson, files, place, course, (other) => read(other, []), ofSplit)
  const { title: name, reports, help, language, guards = isBuiltIn } = course.settings
  const about = {
    ...(name === undefined ? {} : { course: name }),
    ...(reports === undefined ? {} : { reports }),
    ...(help && { help }),
    ...(language && !isBuiltIn && { language }),
  }
  const ofCourse = (problem: SourceProblem): SourceProblem => ({
    ...problem,
    file: pathFrom(folder, join(course.folder, problem.file)),
  })
  const isOf1_1 = isBuiltIn && course.editionOf(id) <= LAST_EDITION_OF_1_1
  const whole = (one: LoadedLesson): LoadedLesson =>
    applyGuardSetting(guards, {
      ...one,
      ...(opening ? { opening } : {}),
      ...(isBuiltIn ? { chosenBy: course.folder } : {}),
      ...(unlinked.size > 0 ? { unlinked: [...unlinked] } : {}),
      lesson: {
        ...(isOf1_1 ? withEngineOf1_1(one.lesson) : one.lesson),
        ...about,
        ...placeOnPath(course, one.lesson),
        ...placeInShortCourse(course.shortCourse, one.lesson),
        ...(course.onCall.has(one.lesson.id) && { isOnCall: true as const }),
        ...skillsOfLesson(course.skills, one.lesson),
        ...(movedCheck && { movedCheck }),
      },
      problems: [...unreadable, ...ofPart.problems, ...course.problems.map(ofCourse), ...ofSplit, ...one.problems],
      fatal: [...unreadable, ...ofPart.fatal, ...course.fatal.map(ofCourse), ...one.fatal],
    })
  const current = { ...whole(loaded), ...(loaded.variants && { variants: loaded.variants.map(whole) }) }
  if (current.fatal.length > 0) return { ...current, folder }
  try {
    const world = getFileText(files, 'world.ts') ?? null
    return { ...withHistory(current, world, (today) => listArchivedEditions(course, place, today)), folder }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    const problem = { file: ARCHIVE, line: 1, key: '', message: error.message, help: '' }
    return { ...current, problems: [problem, ...current.problems], fatal: [problem], folder }
  }
}

const pathFrom = (folder: string, file: string): string => relative(folder, file).replaceAll(sep, '/')

/**
 * [D9] What the links in the text of a part or a lesson can name. A built-in text means built-in lessons, whatever the
 * course calls its own. A course that does not choose its parts knows of built-in lessons only in its copies of them.
 */
export function collectLinkTargets(
  { lessons, available, isListed }: Course,
  id: string,
  isBuiltIn: boolean,
): Required<Omit<LessonTargets, 'unlinked'>> {
  const { own, builtIn } = available.lessons
  const isCopy = [...builtIn, ...available.parts.builtIn].includes(id)
  return {
    lessons: lessons.map((one) => one.id),
    library: { own: isBuiltIn ? [] : own, builtIn: isListed || isCopy ? builtIn : [] },
  }
}

/** The outside world of a lesson (its world.ts, which exports `handlers`), or null if it has none. */
export async function loadWorld(dir: string): Promise<OutsideWorld | null> {
  const path = join(resolve(dir), 'world.ts')
  if (!isFile(path)) return null
  const address = provideWorldKit(pathToFileURL(path).href, (await stat(path)).mtimeMs)
  const { handlers } = (await import(address).catch((error: unknown) => {
    throw notLoaded(join(dir, 'world.ts'), error)
  })) as { handlers?: unknown }
  if (!Array.isArray(handlers)) {
    throw new Error(
      `${join(dir, 'world.ts')} exports no handlers. Write: export const handlers = [http.get('http://api.example.com/...', ...)]`,
    )
  }
  // Imported here because it is large, and few lessons have a world.
  const { outsideWorld } = await import('./world.ts')
  return outsideWorld(handlers)
}

function notLoaded(path: string, error: unknown): Error {
  const { message, stack = '', code } = error as NodeJS.ErrnoException
  const line = /world\.ts(?:\?v=[\d.]+)?:(\d+)/.exec(stack)?.[1]
  const help =
    code === 'ERR_MODULE_NOT_FOUND' ? " Import what you need from 'faultline/world': it has delay and all of msw." : ''
  return new Error(
    `${path}${line === undefined ? '' : `:${line}`}: it cannot be loaded: ${message.split('\n')[0]}.${help}`,
  )
}

type LoadedPart = Pick<LoadedLesson, 'opening' | 'problems' | 'fatal'> & { part: LoadedLesson['lesson']['part'] }

async function readPart(
  { folder, part: place }: CourseLesson,
  course: Course,
  unlinked: Set<string>,
): Promise<LoadedPart> {
  const { id, order, module } = place
  const fatal: SourceProblem[] = []
  const own = module === null ? {} : await readModule(id, module, pathFrom(folder, module), fatal)
  const topics = lacksBuiltInLessons(course, id) ? undefined : own.topics
  const hasBuiltInModule = course.isListed && module?.startsWith(BUILT_IN_LESSONS + sep) === true
  const { language } = course.settings
  const isOwnTitle = place.title !== undefined || !hasBuiltInModule
  const title = place.title ?? own.title ?? id
  const part = { id, title, order, ...(topics && { topics }), ...(isOwnTitle && language && { language }) }
  const written = place.opening
    ? { ...place.opening, file: pathFrom(folder, join(course.folder, 'course.yaml')) }
    : own.opening
  const problems = [...fatal]
  if (written === undefined) return { part, problems, fatal }
  const isBuiltIn = !place.opening && hasBuiltInModule
  const { text, file, line } = written
  const targets = { ...collectLinkTargets(course, id, isBuiltIn), unlinked }
  const opening = await readOpening(text, { title, file, line, targets, problems })
  return { part, problems, fatal, opening: inLanguage(opening, isBuiltIn ? undefined : language) }
}

/** [U41] Whether a course has shortened a built-in part, whose topics would then promise too much. */
function lacksBuiltInLessons({ isListed, parts, available, lessons }: Course, part: string): boolean {
  if (!isListed || !parts.some(({ id, isBuiltIn }) => id === part && isBuiltIn)) return false
  const kept = lessons.filter((lesson) => lesson.part.id === part).map(({ id }) => id)
  return available.lessons.builtIn.some((id) => id.startsWith(`${part}/`) && !kept.includes(id))
}

/** Reads a part's module.yaml. `file`: its name in messages. */
async function readModule(
  id: string,
  path: string,
  file: string,
  problems: SourceProblem[],
): Promise<{ title?: string; topics?: string[] | undefined; opening?: { text: string; file: string; line: number } }> {
  if (!isFile(path)) {
    const help = "Add one beside the lessons' folders: title: REST APIs with FastAPI"
    problems.push({ file, line: 1, key: 'title', message: `the part ${id} has no module.yaml`, help })
    return {}
  }
  const { data, lineOf } = readYaml(decodeText(await readFile(path)), partSchema, file, problems)
  if (data === null) return {}
  const { opening: text, order = [], before, ...named } = data
  const parts = listSubfolders(join(path, '..', '..')).filter((name) => name !== id)
  if (before !== undefined && !parts.includes(before)) {
    const help = `Write the name of another part's folder, or remove \`before\`. The other parts: ${formatCodeList(parts)}.`
    problems.push({ file, line: lineOf('before'), key: 'before', message: `there is no other part ${before}`, help })
  }
  const lessons = lessonsOfPart(dirname(path))
  for (const [i, name] of order.entries()) {
    if (lessons.includes(name)) continue
    const help = `Write the name of a lesson's folder beside this file: ${formatCodeList(lessons)}.`
    problems.push({ file, line: lineOf('order', i), key: 'order', message: `there is no lesson ${name}`, help })
  }
  return text === undefined ? named : { ...named, opening: { text, file, line: lineOf('opening') + 1 } }
}

/** The sandbox-templates/ of these folders. A later template replaces an earlier one of the same name. */
export async function readTemplates(roots: string[]): Promise<Record<string, Files>> {
  const templates: Record<string, Files> = {}
  for (const root of new Set(roots.map((one) => resolve(one, 'sandbox-templates')))) {
    if (!isFolder(root)) continue
    for (const name of listSubfolders(root)) templates[name] = baseOf(await readFiles(join(root, name), []))
  }
  return templates
}

/**
 * A template is also a project of its own. Its checks, and the files that host it on Node, are not copied to lessons.
 */
const baseOf = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => path !== 'package.json' && !path.startsWith('checks/')))

/** Every file under a folder by its POSIX path, in order of path. Never an archive, which may have solutions. */
export async function readFiles(
  folder: string,
  problems: SourceProblem[],
  without: readonly string[] = [],
): Promise<Files> {
  const files: Files = {}
  const walk = async (prefix: string): Promise<void> => {
    for (const entry of listFolderEntries(join(folder, prefix))) {
      const path = prefix === '' ? entry.name : `${prefix}/${entry.name}`
      if ([ARCHIVE, LESSON_FILE_OF_1_0, ...without].includes(path)) continue
      if (entry.isDirectory()) await walk(path)
      else if (entry.isFile()) addLessonFile(files, path, toFileContent(await readFile(join(folder, path))), problems)
    }
  }
  await walk('')
  return files
}
