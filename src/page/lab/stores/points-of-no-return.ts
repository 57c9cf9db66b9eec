import { getErrorMessage } from '../../../lib/error-message.ts'
import { withCrashLines } from '../../../views/reducers/point-of-no-return.ts'
import type { CheckRequest, CheckResult, PointOfNoReturn } from '../../shared/stores/contract.ts'
import { toUnreachableFailure } from './run/failures.ts'
import type { LabPorts } from './ports.ts'

/** The search for the point of no return of one failed check. */
export type PointOfNoReturnSearch =
  | { status: 'searching'; runs: number }
  | { status: 'done'; found: PointOfNoReturn }
  | { status: 'failed'; detail: string }

type Check = Pick<CheckResult, 'id' | 'seed' | 'cause'>
/** The checked files and lesson. The search runs the same check again. */
interface Checked {
  request: CheckRequest
  lessonId: string
}

export interface PointsOfNoReturn {
  find(check: Check, checked: Checked): Promise<void>
  cancel(check: Check): void
  cancelAll(): void
}

/** `tell` reports the state of one check's search; null if there is none. */
export function createPointsOfNoReturn(
  ports: Pick<LabPorts, 'runtime' | 'loadWorld'>,
  tell: (check: Check, search: PointOfNoReturnSearch | null) => void,
): PointsOfNoReturn {
  const searches = new Map<string, AbortController>()
  /** Searches are sequential, because each needs a sandbox of its own. */
  let last: Promise<unknown> = Promise.resolve()
  const keyOf = ({ id, seed }: Check): string => `${id}@${seed}`

  async function search(check: Check, { request, lessonId }: Checked, { signal }: AbortController): Promise<void> {
    const say = (search: PointOfNoReturnSearch | null): void => {
      if (!signal.aborted) tell(check, search)
    }
    try {
      const world = await ports.loadWorld(lessonId)
      const found = signal.aborted
        ? null
        : await ports.runtime.bisect(
            { request, id: check.id, seed: check.seed },
            { signal, tried: (runs) => say({ status: 'searching', runs }) },
            world,
          )
      say(found && { status: 'done', found: withCrashLines(found, check.cause?.crash) })
    } catch (error) {
      say({
        status: 'failed',
        detail: toUnreachableFailure(error)?.detail ?? getErrorMessage(error),
      })
    }
  }

  return {
    find(check, checked) {
      if (searches.has(keyOf(check))) return last.then(() => {})
      const cancelling = new AbortController()
      searches.set(keyOf(check), cancelling)
      tell(check, { status: 'searching', runs: 0 })
      const done = last
        .then(() => search(check, checked, cancelling))
        .finally(() => {
          if (searches.get(keyOf(check)) === cancelling) searches.delete(keyOf(check))
        })
      last = done
      return done
    },
    cancel(check) {
      searches.get(keyOf(check))?.abort()
      searches.delete(keyOf(check))
      tell(check, null)
    },
    cancelAll() {
      for (const search of searches.values()) search.abort()
      searches.clear()
    },
  }
}
