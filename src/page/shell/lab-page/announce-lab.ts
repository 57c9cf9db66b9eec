import { MINUTE } from '../../../course/sitting/plan.ts'
import { countText } from '../../../views/reducers/units.ts'
import { findFirstFailure } from '../../shared/stores/progress/check-summary.ts'
import { onChange } from '../../lab/stores/follow-runs.ts'
import { isOwnProject, commonPrefixLength } from '../../lab/index.ts'
import { isStarting, type RunState, type RunStore } from '../../lab/stores/run/state.ts'
import { checkNews, LabAnnouncer } from '../../workbench/announcements.ts'
import type { SittingStores } from '../../sittings/stores/state.ts'

type Say = (words: string) => void

/** The news of this many ms becomes one announcement. */
const BEAT = 1000
/** How many announcements stay in the region, for a screen reader that is still reading earlier ones. */
const KEPT = 5
/** A candidate is warned when this many minutes are left. */
const WARNINGS = [1, 5]

/**
 * [U43] Tells screen readers what happens in a lab, until the returned function is called. The live region is outside
 * the panes, because a region in a hidden pane says nothing.
 */
export function announceLab(stores: SittingStores): () => void {
  const { run, checks, sitting } = stores
  const region = Object.assign(document.createElement('div'), {
    className: 'visually-hidden',
    role: 'log',
    ariaLive: 'polite',
    ariaLabel: 'Announcements',
  })
  // React Aria's dialogs hide everything else from screen readers.
  region.dataset['liveAnnouncer'] = 'true'
  document.body.append(region)
  const say: Say = (words) => {
    if (words === '') return
    region.append(Object.assign(document.createElement('p'), { textContent: words }))
    if (region.childElementCount > KEPT) region.firstElementChild!.remove()
  }
  const stops = [
    followLog(run, say),
    onChange(
      checks,
      ({ status }) => status,
      () => say(checkNews({ ...checks.getState(), ...(isOwnProject(stores) ? { verdict: null } : {}) })),
    ),
    onChange(
      checks,
      ({ status, results }) => status === 'running' && findFirstFailure(results),
      (failure) => say(failure ? `Failed: ${failure.title}.` : ''),
    ),
    // A sitting's lab starts and stops by the rules of the sitting, which its own pane explains.
    sitting === undefined
      ? followState(run, say)
      : sitting.subscribe(({ plan, now, phase }, before) => {
          const isDue = (minutes: number) =>
            before.now < plan.limit - minutes * MINUTE && now >= plan.limit - minutes * MINUTE
          const minutes = WARNINGS.find(isDue)
          if (minutes !== undefined && phase === 'running') say(`Less than ${countText(minutes, 'minute')} to go.`)
        }),
  ]
  return () => {
    for (const stop of stops) stop()
    region.remove()
  }
}

function followState(run: RunStore, say: Say): () => void {
  // The log grows in place, so the store's previous state cannot tell whether the lab was still starting.
  let said = ''
  return run.subscribe((state) => {
    if (stateOf(state) !== said) say((said = stateOf(state)))
  })
}

function stateOf(run: RunState): string {
  if (isStarting(run)) return 'Lab starting.'
  if (run.status === 'running') return 'Lab running.'
  return run.status === 'paused' ? 'Lab paused.' : run.status === 'ended' ? 'Lab shut down.' : ''
}

function followLog(run: RunStore, say: Say): () => void {
  let news = new LabAnnouncer()
  let log = run.getState().events
  let read = log.length
  let timer: number | undefined
  const stop = run.subscribe(({ events, pace }) => {
    // A new run, or one that has gone back in time.
    if (events !== log) [news, read, log] = [new LabAnnouncer(), commonPrefixLength(log, events), events]
    // What is replayed or skipped is not news.
    if (pace.mode === 'until' || pace.mode === 'finish') read = events.length
    if (read === events.length) return
    while (read < events.length) news.read(events[read++]!)
    timer ??= window.setTimeout(() => {
      timer = undefined
      say(news.take(performance.now()))
    }, BEAT)
  })
  return () => {
    stop()
    clearTimeout(timer)
  }
}
