import type { FigurePanel } from '../../contract/figure.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { describeDrawing } from '../../views/figures/describe.ts'
import type { Cache } from '../cache-port.ts'
import type { LessonHost } from '../lesson-host.ts'
import { reportOnText } from '../text/text-report.ts'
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
    const name = `figure ${i + 1}`
    if ('mistake' in outcome)
      return { ...reportOnText(host, name, { summary: 'cannot be drawn', mistakes: [outcome.mistake] }), wallMs }
    const summary = outcome.panels.map(describe).join(' ')
    return { ...reportOnText(host, name, { summary, mistakes: [] }), wallMs, cached: outcome.isCached }
  })
