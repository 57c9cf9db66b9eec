import type { Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import type { CueOf } from '../../contract/lesson-script.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import { listPredictionActions, runForLog } from '../../course/review/trial-log.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { plural } from '../../lib/plural.ts'
import { noCache, type Cache } from '../cache-port.ts'
import { checkFigures } from '../figures/check-figures.ts'
import type { LessonHost } from '../lesson-host.ts'
import { requestLearnerRun } from '../request-run.ts'
import type { VariantReport } from '../variant-report.ts'
import { checkLinks } from './check-links.ts'
import { HeldRun } from './held-run.ts'
import { judgePrediction } from './judge-prediction.ts'
import { planMoves, type Move } from './moves.ts'
import { playSteps } from './play-steps.ts'
import { formatMistake, reportOnText, type Judgement } from './text-report.ts'

/** What of a move decides a result. Rewording the text changes none of it. */
const essenceOf = ({ cue, act }: Move): unknown => act ?? (cue.is === 'action' ? cue.link?.kind : cue.is)

/** [D60] Plays a lesson's text on its first seed: its links, its steps, its predictions and its figures. */
export function checkText(
  host: LessonHost,
  loaded: LoadedLesson,
  cache: Cache = noCache,
): { reports: Promise<VariantReport>[]; notes: string[] } {
  const { lesson, script } = loaded
  // A course cannot change the text of a built-in lesson, whose edition may be older than the player.
  if (script === undefined || loaded.chosenBy !== undefined) return { reports: [], notes: [] }
  const { moves, mistakes: inEdits } = planMoves(lesson, script)
  const runOf = (files: Files): Promise<RunRequest> => requestLearnerRun(host, lesson, files)

  /** Only a run without mistakes is kept, so no kept result has a line that may have moved. */
  const inSandbox = (
    name: string,
    inputs: object,
    judge: (runtime: SandboxRuntime, world: OutsideWorld | null) => Promise<Judgement>,
  ): Promise<VariantReport> =>
    host
      .inSandbox(async (runtime) => {
        const started = performance.now()
        const run = { ...(await runOf({ ...lesson.start, ...lesson.solution })), runId: '' }
        const found = await cache({ lesson: host.id, run, text: inputs }, host.world, (world) => judge(runtime, world))
        if (found.value.mistakes.length === 0) found.keep()
        return {
          ...reportOnText(host, name, found.value),
          wallMs: Math.round(performance.now() - started),
          cached: found.isCached,
        }
      })
      .catch((error: unknown) => ({
        ...reportOnText(host, name, { summary: 'could not be checked', mistakes: [] }),
        ok: false,
        broken: true,
        problems: [getErrorMessage(error)],
      }))

  const steps = lesson.steps ?? []
  const reports: Promise<VariantReport>[] = []
  const links = checkLinks(lesson, moves)
  if (links.mistakes.length > 0)
    reports.push(
      Promise.resolve(
        reportOnText(host, 'links', { summary: 'not all lead where they say', mistakes: links.mistakes }),
      ),
    )
  const versions = [...new Set(moves.map(({ files }) => files))]
  const played = {
    steps,
    versions,
    inEdits,
    moves: moves.map((move) => [essenceOf(move), versions.indexOf(move.files)]),
  }
  if (steps.length > 0 || moves.some(({ act }) => act))
    reports.push(
      inSandbox('exercises', played, async (runtime, world) => {
        const stage = new HeldRun(runtime, runOf, world)
        const mistakes = [...inEdits, ...(await playSteps(stage, lesson, moves).finally(() => stage.stop()))]
        const summary =
          mistakes.length > 0 ? 'the text cannot be followed' : `${plural(steps.length, 'exercise')} ticked`
        return { summary, mistakes }
      }),
    )
  for (const { cue, files } of moves) if (cue.is === 'prediction') reports.push(checkPrediction(cue, files))
  reports.push(...checkFigures(host, loaded, cache))
  return { reports, notes: links.notes.map((note) => formatMistake(host, note)) }

  function checkPrediction(cue: CueOf<'prediction'>, files: Files): Promise<VariantReport> {
    const prediction = lesson.predictions![cue.prediction]!
    const actions = listPredictionActions(prediction, lesson)
    return inSandbox(
      `prediction ${cue.prediction + 1}`,
      { marks: cue.answers.map(({ isMarked }) => isMarked), prediction, actions, files },
      async (runtime, world) => {
        const { events } = await runForLog(runtime, await runOf(files), actions, world ?? undefined)
        const { outcome, mistakes } = judgePrediction(prediction, cue, events)
        return { summary: outcome, mistakes }
      },
    )
  }
}
