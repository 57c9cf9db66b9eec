import path from 'node:path'
import { drawFigure, planFigures, toDrawnFigure } from '../../authoring/figures/draw-figure.ts'
import { pathOfFigure } from '../../contract/figure.ts'
import { formatProblem } from '../../contract/usage-error.ts'
import { loadWorld, type LessonOnDisk } from '../../course/lesson/load.ts'
import { lessonHostOnDisk } from '../../node/authoring/lesson-host.ts'
import { CHECK_RESULTS, resultCache, trimCache } from '../../node/authoring/result-cache.ts'
import { SandboxPool } from '../../node/sandbox/pool.ts'
import { checkingVersion } from '../../node/versions.ts'

export interface FigureFiles {
  /** By their paths in the site. A figure that has failed has a file too, which says so. */
  files: Map<string, string>
  /** Each with its file and line. */
  problems: string[]
}

/**
 * [D92] Draws the figures of these lessons, in all their variants. It shares its results with `faultline check`, and
 * starts no sandbox if it has them all.
 */
export async function figureFiles(
  lessons: readonly LessonOnDisk[],
  site: { solutions: boolean },
): Promise<FigureFiles> {
  const made: FigureFiles = { files: new Map(), problems: [] }
  const illustrated = lessons.filter(({ lesson, problems }) => lesson.figures && problems.length === 0)
  if (illustrated.length === 0) return made
  const [pool, cache] = [new SandboxPool(1), resultCache(CHECK_RESULTS, await checkingVersion())]
  try {
    for (const one of illustrated) {
      const host = lessonHostOnDisk({ folder: one.folder, chosenBy: one.chosenBy }, await loadWorld(one.folder), pool)
      for (const variant of one.variants ?? [one])
        for (const figure of planFigures(variant)) {
          const outcome = await drawFigure(host, variant.lesson, figure, cache)
          made.files.set(pathOfFigure(one.lesson.id, figure.id), JSON.stringify(toDrawnFigure(outcome, site)))
          if ('mistake' in outcome)
            made.problems.push(formatProblem({ ...outcome.mistake, file: path.join(one.folder, 'lesson.md'), key: '' }))
        }
    }
  } finally {
    pool.dispose()
    trimCache(CHECK_RESULTS)
  }
  return made
}
