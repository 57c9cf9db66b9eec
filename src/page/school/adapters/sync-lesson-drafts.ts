import type { StoreApi } from 'zustand/vanilla'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { toDraftId, toProjectId } from '../../playground/stores/ids.ts'
import type { Projects } from '../../playground/stores/types.ts'
import { SchoolError } from '../../shared/stores/school/client.ts'
import type { LessonDrafts, SchoolWorkState } from '../../shared/stores/school/work.ts'
import { DraftExchange, type DraftPorts } from './lesson-draft-exchange.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'

/** In ms: how long an edit waits for more, and the pause after a failure. */
const PAUSE = 5000
const RETRY = 30_000
/** How often one round begins again when another browser was quicker. */
const ATTEMPTS = 3

/** Begins the keys of this module's entries in `refused`. */
export const OF_LESSON_DRAFT = 'lesson-draft '

const statusOf = (error: unknown): number | undefined => (error instanceof SchoolError ? error.status : undefined)

export interface DraftSync extends LessonDrafts {
  /** The names of the drafts that the school lacks, or has in an earlier state. */
  listUnsaved(): Promise<string[]>
  /** Resolves once nothing writes to the browser's storage any more. */
  stop(): Promise<void>
}

/**
 * [SC132] Decides when an author's drafts are exchanged with the school, and says in `store` what fails. `tabs` must be
 * a channel of its own.
 */
export function syncLessonDrafts(
  projects: () => Promise<Projects>,
  store: StoreApi<SchoolWorkState>,
  ports: DraftPorts & Pick<BasePorts, 'timers'> & { isAuthor(): boolean },
): DraftSync {
  const exchange = new DraftExchange(projects, ports)
  let rounds = Promise.resolve()
  let cancelTimer: (() => void) | null = null
  let isStopped = false

  const sync = (): Promise<void> => (rounds = rounds.then(() => round()))
  const syncAfter = (ms: number): void => void (cancelTimer ??= ports.timers.after(ms, () => void sync()))

  function setRefusals(texts: Record<string, string>): void {
    const others = Object.entries(store.getState().refused).filter(([key]) => !key.startsWith(OF_LESSON_DRAFT))
    store.setState({ refused: { ...Object.fromEntries(others), ...texts } })
  }

  /** A refusal concerns one draft, and does not hold up the others. */
  async function exchangeAll(): Promise<Record<string, string>> {
    const refusals: Record<string, string> = {}
    for (const [id, listed] of await exchange.list()) {
      try {
        const note = await exchange.exchange(id, listed)
        if (note) store.setState(({ notes }) => ({ notes: [...notes, note] }))
      } catch (error) {
        if (![413, 422].includes(statusOf(error) ?? 0)) throw error
        const name = (await (await projects()).read(id))?.name
        refusals[OF_LESSON_DRAFT + id] = `The draft “${name}” is only in this browser. ${getErrorMessage(error)}`
      }
    }
    return refusals
  }

  async function round(attempt = 1): Promise<void> {
    cancelTimer?.()
    cancelTimer = null
    if (isStopped || !ports.isAuthor()) return
    try {
      setRefusals(await exchangeAll())
    } catch (error) {
      if (statusOf(error) === 409 && attempt < ATTEMPTS) return round(attempt + 1)
      const unsaved = await listUnsaved().catch(() => [])
      const text = `Your latest edits to “${unsaved.join('”, “')}” are only in this browser. ${getErrorMessage(error)}`
      setRefusals(unsaved.length > 0 ? { [OF_LESSON_DRAFT]: text } : {})
      // Only signing in again helps, and that restarts the page.
      if (statusOf(error) !== 401) syncAfter(RETRY)
    }
  }

  async function listUnsaved(): Promise<string[]> {
    const [all, names] = [await projects(), [] as string[]]
    for (const { id, name, kind } of await all.list()) {
      const draft = kind === 'lesson' ? await all.read(id) : null
      if (draft && !exchange.isAtSchool(id, draft.files)) names.push(name)
    }
    return names
  }

  const unlisten = ports.tabs.listen(({ type, lessonId }) => {
    if (type !== 'saved' || lessonId !== toDraftId(toProjectId(lessonId))) return
    // The playground's projects are stored in the same way.
    void ports
      .projects()
      .then((storage) => storage.list())
      .then(
        (cards) => cards.some(({ id, kind }) => kind === 'lesson' && toDraftId(id) === lessonId) && syncAfter(PAUSE),
      )
      .catch(() => {})
  })

  return {
    sync,
    listUnsaved,
    markDeleted: (id) => exchange.markDeleted(id),
    async stop() {
      isStopped = true
      unlisten()
      await rounds
    },
  }
}
