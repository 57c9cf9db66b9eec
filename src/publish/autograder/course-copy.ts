import fs from 'node:fs'
import path from 'node:path'
import { stringify } from 'yaml'
import { decodeText } from '../../contract/decode-text.ts'
import { ARCHIVE } from '../../contract/edition.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import { hasProgram } from '../../contract/lab.ts'
import type { Lesson, LoadedLesson } from '../../contract/lesson.ts'
import { readLab } from '../../lab/read-lab.ts'
import { BUILT_IN } from '../../course/lesson/built-in.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { readFrontmatter } from '../../course/lesson/frontmatter.ts'
import { readFiles } from '../../course/lesson/load.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { readServiceRequirements } from '../../lab/packages/service-requirements.ts'
import { Archive } from '../../course/lesson/archive/archive.ts'
import { packEdition } from '../../course/lesson/archive/edition-entries.ts'
import { inFolder } from './folders.ts'

/** Matches a file of the solution or of a variant's solution, and captures its path in the project. */
const SOLUTION = /^(?:drawn\/[^/]+\/)?solution\/(.+)$/
const NEEDED = /^(start|checks|drawn)\/|^faultline\.lock$/
/** A world.ts, and what it may import. */
const OF_THE_WORLD = /^(?!mutants\/|reviews\/).*\.(m?[jt]s|json)$/
const WRONG_REPAIR = /^tasks\/[^/]+\/wrong\//

export interface CourseCopy {
  files: Files
  /** The solution's files that keep their content, because the grader reads the lesson's packages from them. */
  packageLists: string[]
}

/**
 * [AG2] Makes a course with only what it takes to grade one lesson. Mutants and the lesson's text are left out. In a
 * public copy the solution's files are empty: their names tell the grader which files are the learner's. A private copy
 * keeps their content, which helps the grader to place files that were submitted without their folders.
 */
export async function courseCopy(folder: string, loaded: LoadedLesson, isPublic: boolean): Promise<CourseCopy> {
  const { lesson } = loaded
  const source = standingAlone(await readFiles(folder, []), lesson)
  const packageLists = [...new Set((loaded.variants ?? [loaded]).flatMap((one) => packageListsOf(one.lesson)))]
  // A sitting is replayed from its tasks. It never goes where learners can read it.
  const isNeeded = (name: string): boolean =>
    lesson.sitting ? !WRONG_REPAIR.test(name) : NEEDED.test(name) || ('world.ts' in source && OF_THE_WORLD.test(name))
  const files: Files = {}
  for (const [name, content] of Object.entries(source)) {
    const solved = SOLUTION.exec(name)?.[1]
    if (solved !== undefined) files[name] = isPublic && !packageLists.includes(solved) ? '' : content
    else if (isNeeded(name)) files[name] = content
  }
  // [D14] The grader must not take an earlier starter for the learner's work, and a candidate may have sat any edition.
  const archive = new Archive(ARCHIVE, null)
  for (const edition of [...(loaded.earlier ?? []).toReversed(), loaded.current!])
    archive.add(packEdition(archive, edition))
  files[ARCHIVE] = archive.text()
  const text = getFileText(source, 'lesson.md')!
  const { bodyLine, data } = readFrontmatter(text, 'lesson.md', [])
  files['lesson.md'] = `${text
    .split('\n')
    .slice(0, bodyLine - 1)
    // The first half of a split lesson is not copied.
    .filter((line) => !line.startsWith('splitFrom:'))
    // A built-in lesson's edition may have set this.
    .toSpliced(
      1,
      0,
      ...(lesson.machinesDiffer === false && !/^machinesDiffer:/m.test(text) ? ['machinesDiffer: false'] : []),
    )
    .join('\n')}\n`
  // Variants may have a frontmatter that is valid only once their values are drawn.
  const template = data?.template ?? /^template:\s*["']?([\w.-]+)/m.exec(files['lesson.md'])?.[1]
  const course = { ...inFolder(`lessons/${lesson.id}`, files), ...(await surroundings(folder, loaded, template)) }
  return { files: course, packageLists }
}

/** A milestone is copied without the earlier ones, so it takes over their files and becomes the first of its project. */
function standingAlone(source: Files, { milestone, start, solution, checks }: Lesson): Files {
  if (!milestone?.earlier.length) return source
  const text = getFileText(source, 'lesson.md')!.replace(/^project:.*\n/m, '')
  return {
    ...inFolder('start', start),
    ...inFolder('solution', solution),
    ...checks,
    ...source,
    'lesson.md': text.replace(/^["']?continues["']?\s*:.*$/m, 'project: true'),
  }
}

/** What a lesson needs from outside its folder: the settings of its part and its course, and its template. */
async function surroundings(
  folder: string,
  { lesson, chosenBy }: LoadedLesson,
  template: string | undefined,
): Promise<Files> {
  const { settings, isListed, folder: lessons } = readCourse(chosenBy ?? folder)
  const part = path.posix.dirname(lesson.id)
  // A part's opening is left out, because it may link to lessons that are not copied.
  const files: Files = { [`lessons/${part}/module.yaml`]: stringify({ title: lesson.part.title }) }
  const {
    drafts: _drafts,
    edition: _edition,
    editions: _editions,
    further,
    furtherBefore,
    testOut,
    shortCourse,
    onCall,
    skills,
    guards = chosenBy !== undefined,
    ...kept
  } = settings
  const parts = [{ part, lessons: [{ lesson: lesson.id, title: lesson.title }] }]
  const course = path.join(lessons, 'course.yaml')
  if (isListed) files['lessons/course.yaml'] = stringify({ ...kept, guards, parts })
  // These name lessons that are not copied.
  else if (further ?? furtherBefore ?? testOut ?? shortCourse ?? onCall ?? skills)
    files['lessons/course.yaml'] = stringify({ ...kept, guards })
  else if (fs.existsSync(course)) files['lessons/course.yaml'] = decodeText(fs.readFileSync(course))
  if (template === undefined) return files
  const found = [path.join(folder, '..', '..', '..'), BUILT_IN]
    .map((root) => path.join(root, 'sandbox-templates', template))
    .find((place) => fs.existsSync(place))!
  const base = Object.entries(await readFiles(found, [])).filter(([name]) => !name.startsWith('checks/'))
  return { ...files, ...inFolder(`sandbox-templates/${template}`, Object.fromEntries(base)) }
}

/** The solution's files without whose content the services would get other packages. */
function packageListsOf({ start, solution }: Lesson): string[] {
  const solved = overlay(start, solution)
  const services = [start, solved].flatMap((files) => readLab(files).lab?.services ?? []).filter(hasProgram)
  const declared = (files: Files): string =>
    JSON.stringify(
      services.map((service) => {
        const { asked, constraints, own } = readServiceRequirements(service, files)
        return [asked, [...constraints], own]
      }),
    )
  const wanted = declared(solved)
  return Object.keys(solution).filter((name) => declared({ ...solved, [name]: '' }) !== wanted)
}
