import { drawFigure, planFigures, toDrawnFigure, type FigureHost } from '../../authoring/figures/draw-figure.ts'
import type { DrawnFigure } from '../../contract/figure.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import type { ShownLesson } from '../../contract/school-lessons.ts'

/** [D95] Puts its figures into a class's lesson, because only the school has the solution from which they are drawn. */
export async function withFigures(shown: ShownLesson, loaded: LoadedLesson, host: FigureHost): Promise<ShownLesson> {
  const all: Record<string, DrawnFigure>[] = []
  for (const variant of loaded.variants ?? [loaded]) {
    const figures: Record<string, DrawnFigure> = {}
    for (const figure of planFigures(variant))
      figures[figure.id] = toDrawnFigure(await drawFigure(host, variant.lesson, figure), { solutions: false })
    all.push(figures)
  }
  const variants = shown.variants?.map((one, i) => ({ ...one, figures: all[i]! }))
  return shown.figures ? { ...shown, figures: all[0]!, ...(variants && { variants }) } : shown
}
