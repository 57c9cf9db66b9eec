import { isScript, findReachable } from '../../../src/node/system/imports.ts'
import { siteOf } from '../../../tests/browser/sites.ts'
import type { Job } from '../jobs.ts'
import { Lessons, serverOf } from './lessons.ts'
import { BENCHMARKS, isOtherBenchmark, wordForPart, wordsFor, wordsIn } from './on-demand.ts'
import { contains, type Place, type ProjectFiles } from './project-files.ts'
import { isTestSide, referencesOf, type References } from './references.ts'

/** A job's inputs, each with its distance: the number of references that lead from the job's test file to it. */
export type Distances = Map<Place, number>

/** These bundle the page with plugins and virtual modules, so their imports tell only a part of what goes into it. */
const BUILDERS = { real: 'tools/build.ts', fixture: 'tools/fixture-site.ts' }
const PAGE = ['src/page/', 'index.html', 'vite.config.ts', 'public/', 'tools/notices/']
/** The fixture site has copies of some lessons. */
const FIXTURE = 'tests/browser/fixture-site/'
const READS_LESSONS = /\bROOT, 'lessons|['`]lessons\/(?:\d|\$)/
/** Tests run the command as the set-up has bundled it. Following the bundler would lead to every command. */
const COMMAND = 'src/cli/main.ts'
const COMMAND_BUNDLER = 'tools/command.ts'
const BUNDLING = [COMMAND_BUNDLER, 'tools/bundle-programs.ts', 'tools/package/bundle.ts', 'src/cli/bundled/']
/** It lists other specs. What it says about a job is part of that job's digest. */
const SITES = 'tests/browser/sites.ts'
/** It names both sites, of which a job uses one. */
const SITE_SERVERS = 'tests/browser/site-servers.ts'
/** A job that reaches this module starts interpreters, and so uses what the set-up makes. */
const IMAGE = 'src/process/image.ts'
/** The modules that read the course's outline and its glossary. */
const COURSE = 'src/course/lesson/course.ts'
const GLOSSARY = 'src/course/lesson/course-text.ts'
const SETTINGS = ['package.json', 'package-lock.json', 'tsconfig.json']
const VITEST = ['vite.config.ts', 'tests/setup.ts', 'tests/trace-reads.ts', 'tools/testing/isolation.ts']
/** What the product's code may open by any path. */
const RESOURCES = ['python/', 'sandbox-templates/', 'bin/']
/** Of those, a lesson's lab uses only its own template, and these. */
const RESOURCES_OF_LAB = ['python/faultline/', 'python/cryptography/', 'python/requirements.lock']
/** The distance of what nearly every job uses. */
const FAR = 10

const isBuilder = (file: string): boolean => Object.values(BUILDERS).includes(file)

/** Derives what each job uses from the text of the scripts. docs/contributing/TESTING.md states the rules. */
export class Graph {
  readonly #project: ProjectFiles
  readonly #lessons: Lessons
  readonly #references = new Map<string, References>()
  readonly #page: string[]
  readonly #dataOfSources: string[]

  constructor(project: ProjectFiles) {
    this.#project = project
    this.#lessons = new Lessons(project)
    this.#page = PAGE.flatMap((place) => project.in(place))
    this.#dataOfSources = project.in('src/').filter((file) => !isScript(file) && !file.startsWith('src/page/'))
  }

  inputsOf(job: Job): Distances {
    const { lesson } = job
    const site = job.runner === 'browser' ? siteOf(job.file) : null
    const code = this.testCodeOf(job)
    const words = new Set(wordsIn(code))
    const found: Distances = new Map()
    const reach = (places: Place[], distance: number): void => {
      for (const place of places) if (!found.has(place)) found.set(place, distance)
    }
    const follow = (scripts: string[], distance: number): void => {
      for (let level = scripts; level.length > 0; distance++) {
        const fresh = [...new Set(level)].filter((file) => !found.has(file))
        reach(fresh, distance)
        level = fresh.flatMap((file) => this.#scriptsOf(file, words, job))
      }
    }

    follow([job.file], 0)
    if (job.runner === 'browser') follow([BUILDERS[site ?? 'real'], 'playwright.config.ts'], 1)
    if (lesson) reach([...this.#lessons.serversOf(lesson)], 2)
    if (site === 'fixture') reach([FIXTURE], 2)
    if (found.has(COMMAND)) reach(BUNDLING, FAR)
    if (found.has(IMAGE)) follow(this.#project.in('tools/sandbox/'), FAR)
    // A test of one lesson may list them all.
    const ignored = [...this.ignoredBy(job), ...(lesson ? ['lessons/', FIXTURE] : [])]
    for (const file of this.#testScriptsOf(job)) {
      const { data, declared } = this.#referencesOf(file)
      const derived = data.filter((place) => !ignored.some((one) => contains(one, place)))
      reach([...declared, ...derived], (found.get(file) ?? FAR) + 1)
    }
    const opensCopy = (id: string): boolean =>
      site === 'fixture' && this.#project.has(`${FIXTURE}lessons/${id}/`) && !READS_LESSONS.test(code)
    for (const id of lesson ? [lesson] : this.#lessons.namedIn(code).filter((one) => !opensCopy(one)))
      reach(this.#lessons.foldersOf(id), lesson ? 0 : 2)
    if (job.runner === 'browser' || found.has(COURSE)) reach(this.#lessons.outline, FAR)
    if (job.runner === 'browser' || found.has(GLOSSARY)) reach(['lessons/glossary.yaml'], FAR)
    const opensFiles = [...found.keys()].some((file) => this.#isFollowed(file) && this.#referencesOf(file).opensFiles)
    if (opensFiles) reach([...(lesson ? RESOURCES_OF_LAB : RESOURCES), ...this.#dataOfSources], FAR)
    reach([...SETTINGS, ...(job.runner === 'node' ? VITEST : [])], FAR)
    return found
  }

  /** The text of a job's tests and their helpers. */
  testCodeOf(job: Job): string {
    return this.#testScriptsOf(job)
      .filter((file) => file !== BENCHMARKS)
      .map((file) => this.#referencesOf(file).code)
      .join('\n')
  }

  ignoredBy(job: Job): Place[] {
    return this.#testScriptsOf(job).flatMap((file) => this.#referencesOf(file).ignored)
  }

  #testScriptsOf(job: Job): string[] {
    const next = (file: string): string[] =>
      this.#loadedBy(file, job).filter(
        (one) => isTestSide(one) && this.#isFollowed(one) && !isBuilder(one) && ![SITES, SITE_SERVERS].includes(one),
      )
    return [...findReachable([job.file], next)]
  }

  #loadedBy(file: string, { benchmark }: Job): string[] {
    const { scripts, code } = this.#referencesOf(file)
    return benchmark ? scripts.filter((target) => !isOtherBenchmark(target, file, code, benchmark)) : scripts
  }

  /** `words`: what the job's tests ask for. */
  #scriptsOf(file: string, words: Set<string>, job: Job): string[] {
    const { lesson } = job
    const isAskedFor = (some: string[]): boolean => some.length === 0 || some.some((word) => words.has(word))
    if (!this.#isFollowed(file)) return []
    const { lazy, code } = this.#referencesOf(file)
    const page = isBuilder(file) ? this.#page.filter((one) => isAskedFor([wordForPart(one) ?? []].flat())) : []
    return [...this.#loadedBy(file, job), ...page].filter((target) => {
      if (!file.startsWith('tests/tools/') && [SITES, COMMAND_BUNDLER].includes(target)) return false
      if (lazy.has(target) && !isAskedFor(wordsFor(target, file, code))) return false
      const server = lesson && !serverOf(file) && serverOf(target)
      return !server || this.#lessons.serversOf(lesson).has(server)
    })
  }

  #isFollowed(file: string): boolean {
    return (isScript(file) || file.endsWith('.html')) && this.#project.has(file)
  }

  #referencesOf(file: string): References {
    if (!this.#references.has(file)) this.#references.set(file, referencesOf(file, this.#project))
    return this.#references.get(file)!
  }
}
