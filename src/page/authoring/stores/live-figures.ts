import { drawFigure, planFigures, toDrawnFigure, type FigureHost } from '../../../authoring/figures/draw-figure.ts'
import type { DrawnFigure } from '../../../contract/figure.ts'
import type { LoadedLesson } from '../../../contract/lesson.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'
import type { LabPorts } from '../../lab/stores/ports.ts'
import { FOLDER_LINK_ID } from '../../shared/stores/reserved-lesson-ids.ts'

type Ports = Pick<LabPorts, 'verifier' | 'readLab' | 'loadWorld'>

const NO_SOLUTION = { problem: 'This figure is drawn from the solution, which was not shared with the lesson.' }

/**
 * [D95] Draws the figures of a lesson that no build has seen, one at a time. Each gets a sandbox of its own, so that the
 * reader's lab goes on undisturbed.
 */
export function createLiveFigures(current: () => LoadedLesson, ports: Ports): NonNullable<LessonStores['drawFigure']> {
  const drawn = new Map<string, { inputs: string; figure: DrawnFigure }>()
  let queue: Promise<unknown> = Promise.resolve()

  async function draw(id: string): Promise<DrawnFigure> {
    const loaded = current()
    const { lesson } = loaded
    const planned = planFigures(loaded).find((one) => one.id === id)!
    if (lesson.hidesSolution && planned.versions.some(({ hasSolution }) => hasSolution)) return NO_SOLUTION
    const inputs = JSON.stringify([planned.versions, lesson.seeds])
    if (drawn.get(id)?.inputs === inputs) return drawn.get(id)!.figure
    // No site has this lesson, so a link has to carry all its files.
    const base = { id: FOLDER_LINK_ID, start: {}, seeds: lesson.seeds }
    const sandbox = ports.verifier!.newSandbox()
    const host: FigureHost = {
      world: (await ports.loadWorld(lesson.id)) ?? null,
      withPackages: async (files, lab) => (await ports.readLab(files)).lab ?? lab,
      inSandbox: (task) => task(sandbox),
    }
    const outcome = await drawFigure(host, base, planned).finally(() => sandbox.dispose())
    const figure = toDrawnFigure(outcome, { solutions: true })
    if ('panels' in figure) drawn.set(id, { inputs, figure })
    return figure
  }

  return (id, signal) => {
    const drawing = queue.then(() => (signal.throwIfAborted(), draw(id)))
    queue = drawing.catch(() => {})
    return drawing
  }
}
