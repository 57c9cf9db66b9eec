import { isSameContent, getFileText, type Files } from '../../../contract/files.ts'
import type { SourceProblem } from '../../../contract/lab.ts'
import type { LessonFolder } from '../../../contract/lesson-folder.ts'
import type { Lesson, LoadedLesson } from '../../../contract/lesson.ts'
import { withOneBudget } from '../../../lab/read-budget.ts'
import { loadMarkdownExtras } from '../markdown-extras.ts'
import { followMilestones } from '../follow-milestones.ts'
import { readFrontmatter } from '../frontmatter.ts'
import { applyGuardSetting } from '../guards.ts'
import type { LessonTargets } from '../links.ts'
import { parseVariants } from '../parse-variants.ts'
import { addLessonFile } from '../read-file.ts'
import { createBoundedList, LessonTooLarge } from './allowance.ts'
import { requireModestExpansion } from './expansion.ts'
import { findLimitViolations } from './limits.ts'
import { findUnsafeMarkup } from './markup.ts'
import { misplacedWithheld } from './withheld.ts'

/** What a lesson that is not on disk can refer to. */
export interface UntrustedLessonContext extends LessonTargets {
  templates: Record<string, Files>
  part: Lesson['part']
  /** The world.ts of each lesson of the course that has one, by the lesson's id. These are trusted. */
  worlds: Record<string, string>
  /**
   * Returns the files of a lesson of the course, for a milestone that continues it. Without this, milestones and
   * sittings are refused: they cannot stand alone.
   */
  filesOf?: ((id: string) => Promise<Files | undefined>) | undefined
}

export interface UntrustedLesson extends LoadedLesson {
  /** What `loadWorld` takes: the lesson of the course that has the same world.ts, whose handlers serve this one. */
  worldOf?: string
}

const WORLD = 'world.ts'

/** Returns the files as a lesson reads them. */
export function normaliseLessonFiles(files: Files, problems: SourceProblem[] = []): Files {
  const read: Files = {}
  for (const path of Object.keys(files).sort()) addLessonFile(read, path, files[path]!, problems)
  return read
}

/**
 * [AU1] [AU2] [AU3] Reads a lesson that anybody may have written, with the parser of every other lesson, and runs none
 * of its code. Its pictures are part of its text, and its starter earns no points. A lesson with `problems` must not be
 * shown to a learner, but its `prose` is always safe to show.
 */
export async function readUntrusted(folder: LessonFolder, around: UntrustedLessonContext): Promise<UntrustedLesson> {
  const refuse = async (problems: SourceProblem[]): Promise<UntrustedLesson> => {
    const empty = await readWithinLimits({ id: folder.id, files: {}, withheld: {} }, around)
    return { ...empty, problems, fatal: problems }
  }
  const tooLarge = findLimitViolations(folder)
  if (tooLarge.length > 0) return refuse(tooLarge)
  try {
    return await readWithinLimits(folder, around)
  } catch (error) {
    if (error instanceof LessonTooLarge) return refuse(error.problems)
    throw error
  }
}

/** Throws a LessonTooLarge. */
async function readWithinLimits(folder: LessonFolder, around: UntrustedLessonContext): Promise<UntrustedLesson> {
  const { filesOf, worlds, ...options } = around
  const refused: SourceProblem[] = []
  const files = normaliseLessonFiles(folder.files, refused)
  refused.push(...misplacedWithheld(files, normaliseLessonFiles(folder.withheld, refused)))
  const find = async (place: string) => {
    const theirs = await filesOf?.(place)
    return theirs && { place, files: normaliseLessonFiles(theirs) }
  }
  if (!filesOf) refused.push(...notAlone(files))
  const continued = filesOf ? await followMilestones({ id: folder.id, place: folder.id, files }, find, refused) : []
  const extras = await loadMarkdownExtras(getFileText(files, 'lesson.md') ?? '')
  requireModestExpansion(files, extras)
  const own = { id: folder.id, order: 0, continued, extras, embedsImages: true, createList: createBoundedList }
  const parsed = withOneBudget(() => parseVariants(files, { ...options, ...own }))
  const worldOf = Object.keys(worlds).find((id) => isSameContent(worlds[id], files[WORLD]))
  if (Object.hasOwn(files, WORLD) && worldOf === undefined) refused.push(OWN_WORLD)

  const unsafe = (parsed.variants ?? [parsed]).flatMap(({ lesson }) =>
    unsafeIn(lesson, getFileText(files, 'lesson.md')),
  )
  refused.push(...unsafe.slice(0, 1))
  const whole = (one: LoadedLesson): LoadedLesson =>
    applyGuardSetting(true, {
      ...one,
      lesson: unsafe.length > 0 ? { ...one.lesson, prose: [] } : one.lesson,
      problems: [...refused, ...one.problems],
      fatal: [...refused, ...one.fatal],
    })
  return {
    ...whole(parsed),
    ...(parsed.variants && { variants: parsed.variants.map(whole) }),
    ...(worldOf !== undefined && { worldOf }),
  }
}

const OWN_WORLD: SourceProblem = {
  file: WORLD,
  line: 1,
  key: '',
  message: 'world.ts would run outside the sandbox, so it can only be an unchanged copy from a lesson of this course',
  help: 'Write the external API as a Python service in start/, or build a site from the folder with `faultline build`.',
}

function notAlone(files: Files): SourceProblem[] {
  const { data, lineOf } = readFrontmatter(getFileText(files, 'lesson.md') ?? '', 'lesson.md', [])
  const reasons = {
    sitting: 'a drill or an exam',
    project: 'a milestone of a project',
    continues: 'a milestone of a project',
    splitFrom: 'the second half of another lesson',
  } as const
  return (Object.keys(reasons) as (keyof typeof reasons)[])
    .filter((key) => data?.[key])
    .map((key) => ({
      file: 'lesson.md',
      line: lineOf(key),
      key,
      message: `${reasons[key]} needs its course, so it cannot be shared or published on its own`,
      help: `Remove \`${key}\`, or download the folder and add it to a course.`,
    }))
}

function unsafeIn({ prose }: Lesson, source = ''): SourceProblem[] {
  return prose.flatMap(({ title, html }) => {
    const tag = findUnsafeMarkup(html)
    if (tag === null) return []
    return {
      file: 'lesson.md',
      line: Math.max(1, source.split('\n').indexOf(`## ${title}`) + 1),
      key: '',
      message: `the section “${title}” contains markup that is not allowed in a lesson: ${tag}`,
      help: 'Look for a diagram with styles or links of its own, and remove those.',
    }
  })
}
