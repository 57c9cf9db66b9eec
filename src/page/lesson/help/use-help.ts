import { useMemo } from 'react'
import { partsOfFailure } from '../../../contract/failure-text.ts'
import type { CheckResult } from '../../../contract/grade.ts'
import { includesStep, type HelpStep } from '../../../contract/help.ts'
import { withoutLines, type LineRange, type Place } from '../../../contract/location.ts'
import { findNextHelp, isSearchingFor } from './stores/help-steps.ts'
import { useChecks, useLesson, useUi, useWorkspace } from '../../lab/index.ts'
import { trackRange } from '../../lab/stores/track-lines.ts'

/** The help with one failed check. */
export interface Help {
  /** '' until the learner has asked for it. */
  hint: string
  /** What to say about the place; null until the learner has asked for it. */
  search: 'function' | 'line' | null
  /** As precise as the learner has asked for, with the line numbers that the files have now. */
  places: Place[]
  /** The learner waits for a step that the search may still provide. */
  isWaiting: boolean
  next: HelpStep | undefined
}

/** [U80] */
export function useHelp(result: CheckResult): Help {
  const lesson = useLesson()
  const last = useUi(({ help }) => help[result.id])
  const locating = useChecks((checks) => checks.locating)
  const { hint } = partsOfFailure(result)
  const search = includesStep(last, 'line') ? 'line' : includesStep(last, 'function') ? 'function' : null
  const found = useTrackedPlaces()
  const places = useMemo(() => (search === 'line' ? found : search ? withoutLines(found) : []), [search, found])
  const isWaiting = search !== null && isSearchingFor(search, locating)
  const next = findNextHelp(lesson, result, locating, last)
  return { hint: includesStep(last, 'hint') ? hint : '', search, places, isWaiting, next }
}

function useTrackedPlaces(): Place[] {
  const places = useChecks(({ locating }) => locating?.location?.places)
  const track = useLineTracker()
  return useMemo(
    () =>
      (places ?? []).map(({ target, bypassed, lines, ...rest }) => ({
        ...rest,
        target: track(target),
        bypassed: bypassed.map(track),
        lines: lines && track({ ...lines, file: target.file }),
      })),
    [places, track],
  )
}

/** Returns a function that moves lines of the checked files to where they are now. */
export function useLineTracker(): <T extends LineRange>(range: T) => T {
  const checked = useChecks(({ request }) => request?.run.files)
  const files = useWorkspace((workspace) => workspace.files)
  return useMemo(() => (range) => trackRange(checked ?? {}, files, range), [checked, files])
}
