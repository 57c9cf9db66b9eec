import path from 'node:path'
import type { CheckOptions } from '../../authoring/check-lesson.ts'
import type { Cache } from '../../authoring/cache-port.ts'
import { findUpkeep } from '../../authoring/editing/upkeep.ts'
import { CheckMemory } from '../../authoring/incremental-checks.ts'
import type { LessonHost } from '../../authoring/lesson-host.ts'
import { proveLesson } from '../../authoring/prove-lesson.ts'
import { runnable } from '../../authoring/runnable.ts'
import type { LessonContext, LessonResults } from '../../authoring/served-lesson.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import { computeFilesDigest } from '../../contract/link-encoding.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { loadLesson, loadWorld, type LessonOnDisk } from '../../course/lesson/load.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { lessonHostOnDisk } from '../../node/authoring/lesson-host.ts'
import { formatFolderProblem } from '../../node/errors.ts'
import type { LessonLocation } from '../../node/find-lessons.ts'
import type { SandboxPool } from '../../node/sandbox/pool.ts'
import { siteCourse, type SiteCourse } from '../../publish/site/course.ts'
import { readLessonContext } from './context.ts'

interface SessionPorts {
  pool: SandboxPool
  cache: Cache
  /** Reads the lesson's files as the editor gets them. */
  read(): Promise<Files>
  onContext(context: LessonContext): void
  onSite(course: SiteCourse): void
  onResults(results: LessonResults): void
}

/** One check of the lesson. Once a later one has begun, it says nothing more. */
interface Pass {
  signal: AbortSignal
  readonly results: LessonResults
  tell(change: Partial<LessonResults>): void
}

const NOTHING_YET = { digest: '', problems: [], broken: [], variants: [], wants: [], notes: [], upkeep: {}, ran: 0 }

/** [G14] A lesson while its author writes it. Each change is read, and runs the checks that it can affect. */
export class AuthorSession {
  readonly #place: LessonLocation
  readonly #ports: SessionPorts
  readonly #memory = new CheckMemory()
  #running = new AbortController()
  #site: LessonResults['site'] = null

  constructor(place: LessonLocation, ports: SessionPorts) {
    this.#place = place
    this.#ports = ports
  }

  /** Reads the lesson again and checks it. A later call replaces one that is still running, but keeps its results. */
  async change(): Promise<void> {
    const pass = this.#begin()
    try {
      const files = await this.#ports.read()
      pass.tell({ digest: computeFilesDigest(files) })
      const context = await readLessonContext(this.#place, files)
      pass.signal.throwIfAborted()
      this.#ports.onContext(context)
      const loaded = await loadLesson(this.#place.folder, this.#place.chosenBy)
      pass.tell({ problems: loaded.problems })
      if (loaded.fatal.length > 0) return pass.tell({ status: 'blocked' })
      if (loaded.problems.length === 0) await this.#build(loaded, pass)
      await this.#prove(files, loaded, pass)
    } catch (error) {
      const problems = error instanceof UsageError ? error.problems.map((one) => formatFolderProblem(one)) : []
      pass.tell({ status: 'blocked', broken: [getErrorMessage(error), ...problems] })
    }
  }

  stop(): void {
    this.#running.abort()
  }

  #begin(): Pass {
    this.stop()
    const { signal } = (this.#running = new AbortController())
    const prefix = path.join(this.#place.folder, '_').slice(0, -1)
    const before = this.#memory.ran
    const results: LessonResults = { ...NOTHING_YET, prefix, status: 'running', site: this.#site }
    const tell = (change: Partial<LessonResults>): void => {
      Object.assign(results, change, { ran: this.#memory.ran - before, site: this.#site })
      if (!signal.aborted) this.#ports.onResults({ ...results })
    }
    return { signal, results, tell }
  }

  async #build(loaded: LessonOnDisk, { signal, tell }: Pass): Promise<void> {
    const course = await siteCourse(this.#place.chosenBy ?? this.#place.folder, { some: [loaded] })
    signal.throwIfAborted()
    this.#ports.onSite(course)
    this.#site = { version: course.inPage.version, packages: course.inPage.packages }
    tell({})
  }

  async #prove(files: Files, loaded: LessonOnDisk, { signal, results, tell }: Pass): Promise<void> {
    const onDisk = lessonHostOnDisk(this.#place, await loadWorld(this.#place.folder), this.#ports.pool)
    signal.throwIfAborted()
    this.#memory.world = getFileText(files, 'world.ts') ?? ''
    const host = untilAborted(onDisk, signal)
    const options: CheckOptions = { run: this.#memory.run, results: this.#ports.cache }
    const { ok, broken, wants, notes } = await proveLesson(host, runnable(loaded), options, {
      variant: (report) => tell({ variants: [...results.variants, report] }),
    })
    const isSound = loaded.problems.length === 0
    const upkeep = ok && isSound ? {} : await findUpkeep(host, files, loaded, options)
    tell({ status: 'done', broken, upkeep, notes, wants: isSound ? wants : [] })
  }
}

/** Outdated tasks never settle. A drill's would be rejected all at once, with nothing to handle that. */
const untilAborted = (host: LessonHost, signal: AbortSignal): LessonHost => ({
  ...host,
  inSandbox: (task) =>
    new Promise((resolve, reject) => {
      host
        .inSandbox(async (runtime) => signal.aborted || resolve(await task(runtime)))
        .catch((error: unknown) => signal.aborted || reject(error))
    }),
})
