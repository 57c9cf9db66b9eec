import type { DrawnFigure, FigurePanel } from '../../contract/figure.ts'
import { computeFileEdits, type Files } from '../../contract/files.ts'
import type { Lesson, LoadedLesson } from '../../contract/lesson.ts'
import type { CueOf } from '../../contract/lesson-script.ts'
import { computeFilesDigest } from '../../contract/link-encoding.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { findExcess, isEmpty } from '../../views/figures/draw-run.ts'
import { noCache, type Cache } from '../cache-port.ts'
import type { LessonHost } from '../lesson-host.ts'
import { requestLearnerRun } from '../request-run.ts'
import { planMoves, type Mistake } from '../text/moves.ts'
import { runFigure } from './run-figure.ts'

export type FigureHost = Pick<LessonHost, 'world' | 'withPackages' | 'inSandbox'>

/** A figure with the files of each of its versions. */
export interface PlannedFigure extends Omit<CueOf<'figure'>, 'versions'> {
  versions: { label: string; files: Files; hasSolution: boolean }[]
}

export type Outcome = { panels: FigurePanel[]; isCached: boolean } | { mistake: Mistake }

export function planFigures({ lesson, script = [] }: LoadedLesson): PlannedFigure[] {
  if (lesson.figures === undefined) return []
  const starter = buildStarterFiles(lesson)
  return planMoves(lesson, script).moves.flatMap(({ cue, files: here }) => {
    if (cue.is !== 'figure') return []
    const all = { starter, here, solution: { ...starter, ...lesson.solution } }
    const versions = cue.versions.map(({ code, label }) => {
      // A milestone's starter has the solution of the one before it.
      const hasSolution = Object.keys(computeFileEdits(lesson.start, all[code])).length > 0
      return { label, files: all[code], hasSolution }
    })
    return [{ ...cue, versions }]
  })
}

/** [D91] [D92] Runs each version of a figure. The links that replay them refer to `lesson` and its starter. */
export async function drawFigure(
  host: FigureHost,
  lesson: Pick<Lesson, 'id' | 'start' | 'seeds'>,
  figure: PlannedFigure,
  cache: Cache = noCache,
): Promise<Outcome> {
  const { line, view, before, acts } = figure
  const wrong = (message: string, help: string): Outcome => ({ mistake: { line, message, help } })
  const panels: FigurePanel[] = []
  let isCached = true
  try {
    for (const { label, files, hasSolution } of figure.versions) {
      const request = await requestLearnerRun(host, lesson, files)
      const found = await cache({ run: { ...request, runId: '' }, view, before, acts }, host.world, (world) =>
        host.inSandbox((runtime) => runFigure(runtime, request, world, figure)),
      )
      const { drawing, commands, until } = found.value
      const excess = findExcess(drawing)
      if (excess) return wrong(`this figure has ${excess}`, 'Send fewer requests, wait less, or name fewer services.')
      found.keep()
      isCached &&= found.isCached
      const edits = computeFileEdits(lesson.start, files)
      const start = computeFilesDigest(lesson.start)
      const run = { lesson: lesson.id, start, edits, seed: request.seed, machinesDiffer: true, commands, until }
      panels.push({ label, drawing, hasSolution, run })
    }
  } catch (error) {
    return wrong(`this figure's run failed: ${getErrorMessage(error)}`, 'Try its actions in the lab.')
  }
  // That one of two versions makes no call may be the very point.
  if (panels.some(({ drawing }) => !isEmpty(drawing))) return { panels, isCached }
  return wrong('this figure draws nothing', 'Check the names in its `view:`, or end its `do:` with a `wait`.')
}

/** [D93] Returns a figure as a page gets it. Without solutions, a run that has one is drawn but cannot be replayed. */
export function toDrawnFigure(outcome: Outcome, { solutions }: { solutions: boolean }): DrawnFigure {
  if ('mistake' in outcome) return { problem: `This figure could not be drawn: ${outcome.mistake.message}.` }
  return {
    panels: outcome.panels.map(({ run, ...panel }) =>
      panel.hasSolution && !solutions ? panel : { ...panel, run: run! },
    ),
  }
}
