import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'
import { AUTHORING } from '../../src/contract/authoring-library.ts'
import { toFileBytes } from '../../src/contract/files.ts'
import type { SourceProblem } from '../../src/contract/lab.ts'
import { isForClass } from '../../src/contract/lesson.ts'
import type { SiteVersions } from '../../src/contract/sitting.ts'
import type { Course } from '../../src/course/lesson/course.ts'
import { describeFront } from '../../src/course/lesson/course-front.ts'
import type { CourseText } from '../../src/course/lesson/course-text.ts'
import { servedFiles } from '../../src/publish/site/served-files.ts'
import type { LessonOnDisk } from '../../src/course/lesson/load.ts'
import {
  toLessonCard,
  jsonModule,
  lessonModule,
  puzzleOfferOf,
  reviewsModule,
} from '../../src/course/lesson/page-modules.ts'
import { withBranding } from '../../src/publish/site/branding.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { own } from './own.ts'

/**
 * Provides `virtual:lessons`. The cards of all lessons are in the first chunk, but their summaries load with the
 * lists that show them. Each lesson (files and their lab, checks,
 * solution, text) has its own chunk, which is fetched when the lesson is opened. Mutants are not part of the page. The
 * glossary, the search texts and the reviews are fetched when first used.
 */
const INDEX = 'virtual:lessons'
const GLOSSARY = 'virtual:glossary'
const SEARCH = 'virtual:lesson-search'
const SUMMARIES = 'virtual:lesson-summaries'
const REVIEWS = 'virtual:reviews'
const LESSON = 'virtual:lesson/'

const FOR_CLASS =
  'The course is for a class, so its site has no solutions. To publish them, run `npx faultline build . --solutions`.'

/** Lets other plugins use the same lessons, which take seconds to read. */
export interface LessonsApi {
  loaded(): Promise<LessonOnDisk[]>
  hasSolutions(): Promise<boolean>
}

const ONLY_IN_A_BUILD = 'This page has neither `logo` nor `demonstration` of course.yaml. Use `npx faultline build .`.'

/** `root`: the folder that contains lessons/ and sandbox-templates/. */
export function lessons(root = ROOT): Plugin {
  const watched = [path.join(root, 'lessons'), path.join(root, 'sandbox-templates')]
  let loading: Promise<LessonOnDisk[]> | undefined
  const loaded = (): Promise<LessonOnDisk[]> => (loading ??= readLessons(root))
  /** Ignores the problems of course.yaml, because each lesson reports them. */
  const about = async () => (await courseAt(root)).settings
  let serving = false
  /** [D11] Whatever is built may be published. The development server shows an author everything. */
  const hasSolutions = async (): Promise<boolean> => serving || !isForClass(await about())
  let showing: Promise<LessonOnDisk[]> | undefined
  const shown = (): Promise<LessonOnDisk[]> =>
    (showing ??= hasSolutions().then(async (has) => (has ? loaded() : withoutSolutions(await loaded()))))
  let reading: Promise<CourseText> | undefined
  const text = (): Promise<CourseText> => (reading ??= shown().then((all) => courseText(root, all)))
  const forAuthors = async (): Promise<Map<string, Uint8Array>> => {
    const { authoringFiles } = await own<typeof import('../../src/publish/site/authoring-files.ts')>(
      'src/publish/site/authoring-files.ts',
    )
    return authoringFiles(root, await loaded(), { solutions: await hasSolutions() })
  }
  return {
    name: 'faultline:lessons',
    api: { loaded, hasSolutions } satisfies LessonsApi,
    configResolved(config) {
      serving = config.command === 'serve'
    },
    buildStart() {
      loading = showing = reading = undefined
    },
    resolveId(id) {
      return [INDEX, GLOSSARY, SEARCH, SUMMARIES, REVIEWS].includes(id) || id.startsWith(LESSON) ? `\0${id}` : null
    },
    async load(id) {
      if (id === `\0${GLOSSARY}`) return jsonModule((await text()).glossary)
      if (id === `\0${SEARCH}`) return jsonModule((await text()).search)
      if (id === `\0${SUMMARIES}`)
        return jsonModule(Object.fromEntries((await loaded()).map(({ lesson }) => [lesson.id, lesson.summary])))
      if (id === `\0${REVIEWS}`) return reviewsModule(await shown())
      if (id !== `\0${INDEX}` && !id.startsWith(`\0${LESSON}`)) return null
      const all = await shown()
      // Each lesson repeats the problems of course.yaml and of its module.yaml, so remove duplicates.
      const problems = [
        ...new Set([
          ...all.flatMap((one) => one.problems.map((problem) => describe(one.lesson.id, problem))),
          ...(await text()).problems.map((problem) => describe('', problem)),
        ]),
      ]
      if (problems.length > 0 && !serving) this.error(`The lessons have problems:\n${problems.join('\n')}`)
      if (id === `\0${INDEX}`) {
        // In development, the page reads pictures directly from the disk.
        if (!serving)
          for (const one of all)
            for (const [file, content] of Object.entries(servedFiles(one)))
              this.emitFile({
                type: 'asset',
                fileName: `lessons/${one.lesson.id}/${file}`,
                source: toFileBytes(content),
              })
        if (!serving)
          for (const [fileName, source] of await forAuthors()) this.emitFile({ type: 'asset', fileName, source })
        if (problems.length > 0) this.warn(`The lessons have problems:\n${problems.join('\n')}`)
        if (!(await hasSolutions())) this.warn(FOR_CLASS)
        const { logo, demonstration } = await about()
        if (logo ?? demonstration) this.warn(ONLY_IN_A_BUILD)
        return indexModule(all, await about(), await versionsOf(root))
      }
      const found = all.find((one) => one.lesson.id === id.slice(LESSON.length + 1))
      if (!found) this.error(`There is no lesson ${id.slice(LESSON.length + 1)}`)
      // Fails with the problems, because an incomplete lesson would only confuse its author.
      if (found.problems.length > 0)
        this.error(
          `This lesson has problems:\n${found.problems.map((problem) => describe(found.lesson.id, problem)).join('\n')}`,
        )
      return lessonModule(found, await text())
    },
    transformIndexHtml: async (page) => withBranding(page, await about()),
    configureServer(server) {
      server.middlewares.use(`/${AUTHORING}`, (request, response, next) => {
        forAuthors().then((files) => response.end(files.get(`${AUTHORING}${request.url}`)), next)
      })
      server.watcher.add(watched)
      const changed = (file: string): void => {
        if (!watched.some((folder) => file.startsWith(folder + path.sep))) return
        loading = showing = reading = undefined
        for (const [id, module] of server.moduleGraph.idToModuleMap)
          if (/^\0virtual:(lesson|glossary|reviews)/.test(id)) server.moduleGraph.invalidateModule(module)
        server.ws.send({ type: 'full-reload' })
      }
      server.watcher.on('add', changed).on('change', changed).on('unlink', changed)
    },
  }
}

export const readLessons = async (root: string): Promise<LessonOnDisk[]> =>
  (await own<typeof import('../../src/course/lesson/load.ts')>('src/course/lesson/load.ts')).loadLessons(root)

async function withoutSolutions(all: LessonOnDisk[]): Promise<LessonOnDisk[]> {
  const { withoutSolution } = await own<typeof import('../../src/course/lesson/hide-solutions.ts')>(
    'src/course/lesson/hide-solutions.ts',
  )
  return all.map(withoutSolution)
}

const courseAt = async (root: string): Promise<Course> =>
  (await own<typeof import('../../src/course/lesson/course.ts')>('src/course/lesson/course.ts')).readCourse(root)

async function courseText(root: string, all: LessonOnDisk[]): Promise<CourseText> {
  const { textOfCourse } = await own<typeof import('../../src/course/lesson/course-text.ts')>(
    'src/course/lesson/course-text.ts',
  )
  return textOfCourse(await courseAt(root), all)
}

const versionsOf = async (root: string): Promise<SiteVersions> =>
  (await own<typeof import('../../src/node/versions.ts')>('src/node/versions.ts')).siteVersions(root)

const describe = (folder: string, problem: SourceProblem): string =>
  `  ${path.posix.join('lessons', folder, problem.file)}:${problem.line}: ${problem.key === '' ? '' : `${problem.key}: `}${problem.message}. ${problem.help}`

function indexModule(all: LessonOnDisk[], settings: Course['settings'], versions: SiteVersions): string {
  const { summary = '', audience } = settings
  const chunks = all.map(({ lesson }) => `() => import(${JSON.stringify(LESSON + lesson.id)})`)
  const worlds = all
    .map(({ lesson, folder }) => [lesson.id, path.resolve(folder, 'world.ts')] as const)
    .filter(([, file]) => fs.existsSync(file))
  return `
export const summary = ${JSON.stringify(summary)}
export const audience = ${JSON.stringify(audience)}
export const front = ${JSON.stringify(describeFront(settings, all))}
export const versions = ${JSON.stringify(versions)}
export const puzzles = ${JSON.stringify(puzzleOfferOf(all))}
export const worlds = {${worlds.map(([id, file]) => `${JSON.stringify(id)}: () => import(${JSON.stringify(file)})`).join(', ')}}
export const title = ${JSON.stringify(all.find(({ lesson }) => lesson.course !== undefined)?.lesson.course ?? '')}
export const cards = JSON.parse(${JSON.stringify(JSON.stringify(all.map(({ lesson }) => ({ ...toLessonCard(lesson), summary: '' }))))})
const chunks = new Map([${chunks.join(', ')}].map((chunk, i) => [cards[i].id, chunk]))
export async function loadLesson(id) {
  const chunk = chunks.get(id)
  if (!chunk) throw new Error('There is no lesson ' + id + '.')
  return (await chunk()).default
}
`
}
