import { useMemo } from 'react'
import { partsOfFailure } from '../../../../contract/failure-text.ts'
import { getFileText } from '../../../../contract/files.ts'
import type { CheckResult } from '../../../../contract/grade.ts'
import { getHelpLimit, HELP_STEPS, includesStep, type HelpStep } from '../../../../contract/help.ts'
import { withoutLines, type Place } from '../../../../contract/location.ts'
import { useChecks, useLesson, useUi, useWorkspace } from '../../../stores/index.ts'
import { trackLines } from './track-lines.ts'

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
  const limit = getHelpLimit(useLesson())
  const last = useUi(({ help }) => help[result.id])
  const locating = useChecks((checks) => checks.locating)
  const { hint } = partsOfFailure(result)
  const search = includesStep(last, 'line') ? 'line' : includesStep(last, 'function') ? 'function' : null
  const found = useTrackedPlaces()
  const places = useMemo(() => (search === 'line' ? found : search ? withoutLines(found) : []), [search, found])
  const isSearching = locating !== null && !locating.isOver
  const hasLines = found.some(({ lines }) => lines)
  const isWaiting = isSearching && search !== null && (search === 'line' ? !hasLines : found.length === 0)
  const isOffered: Record<HelpStep, boolean> = {
    hint: hint !== '',
    function: locating !== null,
    line: hasLines || (isSearching && found.length > 0),
    change: found.length > 0,
  }
  const next = HELP_STEPS.find((step) => isOffered[step] && !includesStep(last, step) && includesStep(limit, step))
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
export function useLineTracker(): <T extends { file: string; from: number; to: number }>(range: T) => T {
  const checked = useChecks(({ request }) => request?.run.files)
  const files = useWorkspace((workspace) => workspace.files)
  return useMemo(
    () => (range) => ({
      ...range,
      ...trackLines(getFileText(checked ?? {}, range.file) ?? '', getFileText(files, range.file) ?? '', range),
    }),
    [checked, files],
  )
}
