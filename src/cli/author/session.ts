import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { loadLesson, loadWorld, type LessonOnDisk } from '../../course/lesson/load.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { checkLesson, type LessonReport } from '../../authoring/check-lesson.ts'
import type { RunChecks } from '../../authoring/run-checks.ts'
import type { SandboxPool } from '../../node/sandbox/pool.ts'
import { formatFolderProblem } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { LessonLocation } from '../../node/find-lessons.ts'
import { siteCourse, type SiteCourse } from '../../publish/site/course.ts'
import { CheckMemory } from '../../authoring/incremental-checks.ts'
import { withReport, withVariant, type AuthorState } from './state.ts'
import { lessonHostOnDisk } from '../../node/authoring/lesson-host.ts'

/** A lesson while its author writes it. Each change is read and shown, and runs the checks that it can affect. */
export class AuthorSession {
  readonly #dir: string
  readonly #chosenBy: string | undefined
  readonly #pool: SandboxPool
  readonly #tell: (state: AuthorState) => void
  readonly #memory = new CheckMemory()
  #pass = 0
  state: AuthorState = {
    id: '',
    title: '',
    page: '',
    isChecking: true,
    ran: 0,
    broken: [],
    variants: [],
    reads: [],
    wants: [],
  }
  /** The course as the page shows it. A lesson with mistakes keeps its last valid version. */
  course: SiteCourse | null = null

  constructor({ folder, chosenBy }: LessonLocation, pool: SandboxPool, tell: (state: AuthorState) => void) {
    this.#dir = folder
    this.#chosenBy = chosenBy
    this.#pool = pool
    this.#tell = tell
  }

  /** Reads the lesson again and checks it. A later call replaces one that is still running, but keeps its results. */
  async change(): Promise<void> {
    const pass = ++this.#pass
    const isCurrent = (): boolean => pass === this.#pass
    const set = (state: AuthorState): void => {
      if (!isCurrent()) return
      this.state = state
      this.#tell(state)
    }
    const before = this.#memory.ran
    try {
      const loaded = await loadLesson(this.#dir, this.#chosenBy)
      if (!isCurrent()) return
      await this.#show(loaded)
      set({
        ...this.state,
        id: loaded.lesson.id,
        title: loaded.lesson.title,
        page: this.course?.inPage.version ?? '',
        isChecking: true,
        ran: 0,
      })
      this.#memory.world = await readFile(path.join(this.#dir, 'world.ts'), 'utf8').catch(() => '')
      const world = loaded.problems.length > 0 ? null : await loadWorld(this.#dir)
      const run: RunChecks = (...asked) =>
        isCurrent() ? this.#memory.run(...asked) : Promise.reject(new Error('the lesson has changed'))
      const host = lessonHostOnDisk({ folder: this.#dir, chosenBy: this.#chosenBy }, world, this.#pool)
      const report = await checkLesson(host, loaded, { run }, (variant) =>
        set({ ...withVariant(this.state, variant), ran: this.#memory.ran - before }),
      )
      set({ ...withReport(this.state, report), ran: this.#memory.ran - before })
    } catch (error) {
      set(withReport(this.state, brokenReport(error)))
    }
  }

  async #show(loaded: LessonOnDisk): Promise<void> {
    const root = this.#chosenBy ?? this.#dir
    if (loaded.problems.length === 0 || this.course === null) this.course = await siteCourse(root, { some: [loaded] })
  }
}

function brokenReport(error: unknown): LessonReport {
  const problems = error instanceof UsageError ? error.problems.map((one) => formatFolderProblem(one)) : []
  return {
    id: '',
    title: '',
    broken: [getErrorMessage(error), ...problems],
    variants: [],
    ok: false,
    wants: [],
    notes: [],
  }
}
