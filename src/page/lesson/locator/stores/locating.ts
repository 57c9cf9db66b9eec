import { getHelpLimit, includesStep } from '../../../../contract/help.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { Locating } from '../../../lab/stores/checks.ts'
import type { OwnRun } from '../../../lab/stores/own-run.ts'
import type { CodeKind, LocatorPorts } from './types.ts'

/**
 * [G72] Looks for the place of the mistake that the last Check has found, until the next one or until the run closes.
 * Unless the learner has asked for the place, the search pauses while they edit or debug.
 */
export function startLocating(own: OwnRun<LocatorPorts>, kind: CodeKind): void {
  const { inputs, ports, closed, ui } = own
  const [lesson, checks, isProject] = [inputs.lesson, own.checks.store, kind === 'project']
  const { request, results, step } = checks.getState()
  const memory = new Map<string, Map<string, boolean>>()
  let running: AbortController | null = null
  const tell = (change: Partial<Locating>): void =>
    checks.setState(({ locating }) => ({ locating: locating && { ...locating, ...change } }))

  function isAwaited(): boolean {
    const places = checks.getState().locating?.location?.places
    const next = places ? 'line' : 'function'
    return (
      !places?.every(({ lines }) => lines) && Object.values(ui.getState().help).some((last) => includesStep(last, next))
    )
  }

  async function search(signal: AbortSignal): Promise<void> {
    const { runtime } = ports
    try {
      const location = await ports.locate!({
        request: request!,
        results,
        step: step?.id,
        lesson: isProject ? null : lesson,
        world: await ports.loadWorld(lesson.id),
        engines: async () => (await runtime.spareEngines?.(request!.run, isAwaited())) ?? [runtime],
        stopsAtFunction: !includesStep(getHelpLimit(lesson), 'line'),
        signal,
        memory,
        onFound: (found) => signal.aborted || tell({ location: found }),
      })
      if (!signal.aborted) tell({ location, isOver: true })
    } catch (error) {
      if (!signal.aborted) tell({ isOver: true, problem: getErrorMessage(error) })
    }
  }

  function follow(): void {
    const { stale, locating } = checks.getState()
    if (closed.aborted || locating === null || locating.isOver) return end()
    const isWanted = isAwaited() || (!isProject && !stale && ui.getState().debugging === null && own.mayRunAhead())
    if (isWanted && running === null) void search((running = new AbortController()).signal)
    else if (!isWanted) pause()
  }

  function pause(): void {
    running?.abort()
    running = null
  }

  function end(): void {
    pause()
    for (const stop of subscriptions) stop()
    closed.removeEventListener('abort', end)
  }

  const subscriptions = [checks.subscribe(follow), ui.subscribe(follow)]
  closed.addEventListener('abort', end)
  follow()
}
