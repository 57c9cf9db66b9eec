import type { FigurePanel } from '../../contract/figure.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { formatProblem } from '../../contract/usage-error.ts'
import { describeDrawing } from '../../views/figures/describe.ts'
import type { Cache } from '../cache-port.ts'
import type { LessonHost } from '../lesson-host.ts'
import type { VariantReport } from '../variant-report.ts'
import { drawFigure, planFigures } from './draw-figure.ts'

/** With these numbers, an author can check the caption without a browser. */
const describe = ({ label, drawing }: FigurePanel): string =>
  `${label && `${label}: `}${describeDrawing(drawing, 1000).summary}`

/** [D92] Runs a lesson's figures, and reports each. */
export const checkFigures = (host: LessonHost, loaded: LoadedLesson, cache?: Cache): Promise<VariantReport>[] =>
  planFigures(loaded).map(async (figure, i) => {
    let wallMs = 0
    const timed: LessonHost['inSandbox'] = (task) =>
      host.inSandbox((runtime) => {
        const started = performance.now()
        return task(runtime).finally(() => (wallMs += Math.round(performance.now() - started)))
      })
    const outcome = await drawFigure({ ...host, inSandbox: timed }, loaded.lesson, figure, cache)
    const report = {
      kind: 'text' as const,
      name: `figure ${i + 1}`,
      broken: false,
      points: 0,
      pointsMax: 0,
      wallMs,
      results: [],
    }
    if ('panels' in outcome)
      return {
        ...report,
        ok: true,
        summary: outcome.panels.map(describe).join(' '),
        problems: [],
        cached: outcome.isCached,
      }
    const problem = formatProblem({ ...outcome.mistake, file: host.pathOf('lesson.md'), key: '' })
    return { ...report, ok: false, summary: 'cannot be drawn', problems: [problem] }
  })
