import { mkdir, readdir, stat, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { toFileBytes, type Files } from '../../contract/files.ts'
import { isInstalled } from '../../course/lesson/built-in.ts'
import type { Course } from '../../course/lesson/course.ts'
import { isFile } from '../../course/lesson/lesson-folders.ts'
import { resolveLessonName } from '../../course/lesson/lesson-names.ts'
import { slug } from '../../course/lesson/slug.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { builtInParts, loadNamed, openCourse } from '../../node/find-lessons.ts'
import { addToList, partsText } from '../new/course-list.ts'
import { draftFromLesson, draftFromTemplate } from '../new/lesson-origin.ts'
import { listRepositoryFiles } from '../new/repository.ts'
import { courseText, newLessonFiles, nextFolderName, OF_EXAMPLE } from '../../authoring/skeleton.ts'
import { draftMutantText } from '../../authoring/fix-mutant.ts'
import { printLine } from '../output/print.ts'

/**
 * `faultline new course DIR`: makes a course that can be checked and built at once: of the built-in parts in `from`, or
 * of one new part with one lesson. The folder may have other files.
 */
export async function newCourse(dir: string, title: string, from: string[] = []): Promise<number> {
  if (await isThere(path.join(dir, 'lessons')))
    throw new UsageError(`${dir} already has a lessons/ folder. Choose another folder, so that nothing is overwritten.`)
  const chosen = from.length > 0 ? partsText(builtInParts(from)) : ''
  await writeAll(dir, { 'lessons/course.yaml': courseText(title) + chosen })
  for (const [name, content] of Object.entries(listRepositoryFiles(dir)))
    if (!(await isThere(path.join(dir, name)))) await writeAll(dir, { [name]: content })
  const there = path.relative('.', dir) === '' ? '' : `in ${dir}: `
  if (chosen !== '') {
    said(
      path.join(dir, 'lessons', 'course.yaml'),
      'choose the lessons in that file, and look at the site: ' +
        `${there === '' ? '' : `cd ${/\s/.test(dir) ? `"${dir}"` : dir} && `}npx faultline build --local --open`,
    )
    return OK
  }
  const part = path.join(dir, 'lessons', nextFolderName('part', title, []))
  await writePart(part, title)
  const lesson = path.join(part, '01-hello')
  await writeAll(lesson, newLessonFiles('Say hello', OF_EXAMPLE))
  said(lesson, `${there}npx faultline check`)
  return OK
}

/** `faultline new part TITLE`: adds a part to the course in lessons/. */
export async function newPart(title: string, folder: string): Promise<number> {
  const course = listedCourse(folder)
  // The new part must not get the id of a built-in one, which it would then add to.
  const beside = [...(await namesIn(folder)), ...(course?.available.parts.builtIn ?? [])]
  const part = path.join(folder, nextFolderName('part', named(title), beside))
  await writePart(part, title)
  if (course) listIn(course, ['parts'], path.basename(part))
  said(part, `npx faultline new lesson ${part} "Title"`)
  return OK
}

/** What a new lesson starts from, if not from the example. */
export interface LessonOrigin {
  template?: string
  from?: string
}

/** `faultline new lesson PART TITLE`: adds a lesson to a part, which may be a built-in one. */
export async function newLesson(part: string, title: string, { template, from }: LessonOrigin): Promise<number> {
  const folder = await partAt(part)
  const id = path.basename(path.resolve(folder))
  const course = listedCourse(path.join(folder, '..'))
  const builtIn = (course?.available.lessons.builtIn ?? []).filter((one) => path.dirname(one) === id)
  const name = nextFolderName('lesson', named(title), [
    ...(await namesIn(folder)),
    ...builtIn.map((one) => path.basename(one)),
  ])
  const lesson = path.join(folder, name)
  const root = path.join(folder, '..', '..')
  const draft =
    (template !== undefined && (await draftFromTemplate(title, template, root))) ||
    (from !== undefined && (await draftFromLesson(title, from, root)))
  await writeAll(lesson, draft || newLessonFiles(title))
  const entry = course?.parts.find((one) => one.id === id)?.entry
  if (course && entry !== undefined) listIn(course, ['parts', entry, 'lessons'], `${id}/${name}`)
  said(
    lesson,
    `${draft ? 'add the new work to solution/ and a check for it, then: ' : ''}npx faultline check ${lesson}`,
  )
  return OK
}

/** The course in `folder`, if its course.yaml lists its parts. */
function listedCourse(folder: string): Course | null {
  const course = isFile(path.join(folder, 'course.yaml')) ? openCourse(folder) : null
  return course?.isListed ? course : null
}

function listIn(course: Course, keys: (string | number)[], name: string): void {
  if (addToList(course, keys, name)) printLine(`Added ${name} to ${path.join(course.folder, 'course.yaml')}.`)
}

/** `faultline new mutant LESSON NAME`: copies the solution's files, for the author to add one mistake. */
export async function newMutant(given: string, name: string): Promise<number> {
  const {
    lesson: { solution, checks },
    folder: lesson,
    chosenBy,
  } = await loadNamed(given)
  if (chosenBy !== undefined)
    throw new UsageError(
      `${given} is built in, so it cannot be changed. docs/teaching/COURSES.md explains how to teach a copy.`,
    )
  const mutant = path.join(lesson, 'mutants', slug(named(name)))
  if (await isThere(mutant)) throw new UsageError(`${mutant} already exists. Choose another name.`)
  await writeAll(mutant, { ...solution, 'mutant.yaml': draftMutantText(checks) })
  said(
    mutant,
    `make one mistake in its files, then: npx faultline check ${lesson} --mutant ${path.basename(mutant)} --fix --to-diffs`,
  )
  return OK
}

/** Finds a part's folder by its path, or by the part's name. One that only course.yaml names has no folder yet. */
async function partAt(part: string): Promise<string> {
  for (const folder of [part, path.join('lessons', part)])
    if (await isThere(path.join(folder, 'module.yaml'))) return folder
  const ids = listedCourse('lessons')?.parts.map(({ id }) => id) ?? []
  const [found, other] = resolveLessonName(part, { own: [], builtIn: ids })
  if (found && !other) return path.join('lessons', found.id)
  const known = ids.length > 0 ? ids : (await namesIn('lessons')).filter((name) => /^\d/.test(name))
  throw new UsageError(
    `${part} is not a part of a course: it has no module.yaml. ${known.length > 0 ? `The parts here: ${known.join(', ')}` : 'Create one: npx faultline new part "Title"'}`,
  )
}

/** Returns the title if a folder's name can be made from it. */
function named(title: string): string {
  if (slug(title) !== '') return title
  throw new UsageError(
    `"${title}" needs at least one letter or digit, because the folder is named after it. You can change the title in the file afterwards.`,
  )
}

async function writePart(part: string, title: string): Promise<void> {
  await writeAll(part, { 'module.yaml': `title: ${JSON.stringify(title)}\n` })
}

async function writeAll(folder: string, files: Files): Promise<void> {
  if (isInstalled(folder))
    throw new UsageError(
      `${folder} is in the installed package, which an update replaces. Use a folder in your own course.`,
    )
  for (const [name, content] of Object.entries(files)) {
    const file = path.join(folder, name)
    await mkdir(path.dirname(file), { recursive: true })
    await writeFile(file, toFileBytes(content), { flag: 'wx' })
  }
}

function said(made: string, next: string): void {
  printLine(`${made}\n\nNext, ${next}`)
}

const namesIn = (folder: string): Promise<string[]> => readdir(folder).catch(() => [])
const isThere = (file: string): Promise<boolean> =>
  stat(file).then(
    () => true,
    () => false,
  )
