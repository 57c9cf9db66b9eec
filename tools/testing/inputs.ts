import fs from 'node:fs'
import path from 'node:path'
import { listFiles, sha256, sha256File } from '../../src/node/system/files.ts'
import { importsIn, isScript, reachable } from '../../src/node/system/imports.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { DURATIONS } from './durations.ts'
import type { Job } from './jobs.ts'
import { matches, runnerOf } from './places.ts'

/** The end of a path in a string: a program or a worker that the script may start. */
const NAMED = /(?<!\bfrom |\bimport\(?\s*)['"`}]([\w./-]+\.(?:tsx?|mjs))['"`]/g
/** A comment that names a test or a script does not make it an input. */
const COMMENT = /^[ \t]*(?:\/\/.*|\/\*\*[^]*?\*\/)/gm
/** The page is bundled with plugins and virtual modules, so whatever builds it depends on the whole product. */
const BUILD = 'tools/build.ts'
const OUTSIDE_PRODUCT = /^(tests|bench|tools\/testing|tools\/release|\.ci|\.github)\//
/** Only the page is made from these. */
const OF_PAGE = /^(docs\/|src\/page\/|[^/]+\.md$)/

/** Lists the project's files, without those that git ignores. This also works in a copy that has no history. */
function projectFiles(root: string): string[] {
  const lines = fs.readFileSync(path.join(root, '.gitignore'), 'utf8').split(/\/?\r?\n/)
  const ignored = ['.git', DURATIONS, ...lines.filter(Boolean)]
  const isIgnored = (name: string): boolean =>
    ignored.some((pattern) =>
      matches(pattern.replace(/^\//, ''), pattern.includes('/') ? name : path.posix.basename(name)),
    )
  return listFiles(root, isIgnored)
}

/**
 * Derives what a job depends on. Scripts count if the job's tests import or name them. Other files can be read by any
 * path, so they count unless a rule excludes them: a needless run costs minutes, but a missed one hides a failure.
 */
export class Inputs {
  readonly #root: string
  readonly #files: string[]
  readonly #testPages: string[]
  readonly #byBasename: Map<string, string[]>
  /** The state of each file when this object was made. */
  readonly #states: Map<string, { modified: number | undefined; hash: string }>
  readonly #uses = new Map<string, string[]>()
  readonly #bySuite = new Map<string, string[]>()

  constructor(root = ROOT) {
    this.#root = root
    this.#files = projectFiles(root)
    this.#testPages = this.#files.filter((file) => /^tests\/.*\.html$/.test(file))
    this.#byBasename = Map.groupBy(this.#files, (file) => path.posix.basename(file))
    this.#states = new Map(
      this.#files.map((file) => [file, { modified: this.#modified(file), hash: sha256File(path.join(root, file)) }]),
    )
  }

  filesOf(job: Job): string[] {
    // The quick tests include the rules for the whole tree.
    if (job.tier === 'quick') return this.#files
    if (!this.#bySuite.has(job.suite)) this.#bySuite.set(job.suite, this.#derive(job))
    return this.#bySuite.get(job.suite)!
  }

  /** A job that has passed with this digest need not run again. */
  digestOf(job: Job): string {
    const files = this.filesOf(job).map((file) => `${file} ${this.#states.get(file)!.hash}`)
    return sha256([...job.files, ...(job.batch?.all ?? []), ...files].join('\n'))
  }

  /** Returns an input that has been written since the digests were taken, if there is one. */
  changedInput(job: Job): string | undefined {
    return this.filesOf(job).find((file) => this.#modified(file) !== this.#states.get(file)!.modified)
  }

  #derive(job: Job): string[] {
    const image = this.#files.filter((file) => file.startsWith('tools/sandbox/'))
    const used = reachable([...job.files, ...image], (file) => this.#usedBy(file))
    const hasPage = job.runner === 'browser' || used.has(BUILD) || [...used].some((file) => file.endsWith('.css'))
    const areas = new Set([...used].filter((file) => file.startsWith('tests/')).map(areaOf))
    return this.#files.filter((file) => {
      if (used.has(file)) return true
      if (file.startsWith('tests/')) return !isScript(file) && areas.has(areaOf(file))
      if (OUTSIDE_PRODUCT.test(file)) return false
      return hasPage || !(OF_PAGE.test(file) || (isScript(file) && /^(src|tools)\//.test(file)))
    })
  }

  #usedBy(file: string): string[] {
    const isFollowed = (isScript(file) || file.endsWith('.html')) && this.#states.has(file) && file !== BUILD
    if (!isFollowed) return []
    if (!this.#uses.has(file)) {
      const source = fs.readFileSync(path.join(this.#root, file), 'utf8').replace(COMMENT, '')
      const named = [...source.matchAll(NAMED)].flatMap(([, name]) => this.#resolve(file, name!))
      // A test's own page loads scripts that nothing else names.
      const pages = this.#testPages.filter((page) => path.posix.dirname(page) === path.posix.dirname(file))
      // Another folder of tests/, whose data it may read.
      const areas = [...source.matchAll(/(?:\btests(?:\/|', ')|(?<!from )['`](?:\.\.\/)+)([\w-]+)/g)].map(
        ([, area]) => `tests/${area}/`,
      )
      this.#uses.set(file, [...importsIn(file, source), ...named, ...pages, ...(file.startsWith('src/') ? [] : areas)])
    }
    return this.#uses.get(file)!
  }

  /** A name that leads to no file as it is may be joined with any folder on the same side of the project. */
  #resolve(from: string, name: string): string[] {
    const exact = [path.posix.join(from, '..', name), name.replace(/^\//, '')].find((file) => this.#states.has(file))
    const ending = `/${name.replace(/^[./]+/, '')}`
    const similar = (this.#byBasename.get(path.posix.basename(name)) ?? []).filter(
      (file) => file.endsWith(ending) && (OUTSIDE_PRODUCT.test(from) || !OUTSIDE_PRODUCT.test(file)),
    )
    return (exact === undefined ? similar : [exact]).filter((file) => runnerOf(file) === null)
  }

  #modified(file: string): number | undefined {
    return fs.statSync(path.join(this.#root, file), { throwIfNoEntry: false })?.mtimeMs
  }
}

const areaOf = (file: string): string | undefined => file.split('/')[1]
