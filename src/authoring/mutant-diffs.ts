import { structuredPatch } from 'diff'
import { getFileText, type Files } from '../contract/files.ts'
import type { LoadedLesson } from '../contract/lesson.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import { fillDrawnValues } from '../contract/lesson-variants.ts'
import { readDiff } from '../course/diff/parse-diff.ts'
import { MUTANT_DIFF } from '../course/lesson/mutants.ts'
import { filesUnder, overlay } from '../course/lesson/overlay.ts'
import { applyHunks, PatchError } from '../course/diff/apply-diff.ts'
import type { LessonFiles } from './lesson-host.ts'

/** Lines of context to try. With few, a diff survives more changes of the solution; but they have to be unique. */
const CONTEXTS = [0, 1, 2, 3, 5, 8, 13, 21]
/** The least context for a diff that people read and maintain as text. */
const READABLE = 2
/** The line that starts a function or a class, or a top-level key. */
const HEADING = /^[A-Za-z_]/

const solvedIn = ({ lesson }: LoadedLesson): Files => overlay(buildStarterFiles(lesson), lesson.solution)

/**
 * [G32] Moves the mutants' whole files into their mutant.diff, and returns the names of the mutants that it changed. A
 * file stays if it is new or binary, if most of a long file differs, or if no diff fits every variant of the lesson.
 */
export async function rewriteMutantsAsDiffs(
  files: LessonFiles,
  loaded: LoadedLesson,
  only?: string,
): Promise<string[]> {
  // Unlike the loaded lesson, these still have the placeholders for drawn values.
  const sources = await files.readAll()
  const solved = overlay(solvedIn(loaded), filesUnder(sources, 'start'), filesUnder(sources, 'solution'))
  const rewritten: string[] = []
  for (const { name } of loaded.mutants.filter((mutant) => only === undefined || mutant.name === only)) {
    const own = filesUnder(sources, `mutants/${name}`)
    const diffs = Object.keys(own).flatMap((path) => {
      const [before, after] = [getFileText(solved, path), getFileText(own, path)]
      if (before === undefined || after === undefined) return []
      const diff = shortestDiff(path, before, after, READABLE, (tried) =>
        (loaded.variants ?? [loaded]).every((variant) => reproduces(variant, name, path, tried)),
      )
      return diff === undefined ? [] : [{ path, diff }]
    })
    const text =
      (getFileText(own, MUTANT_DIFF) ?? '').replace(/[^\n]$/, '$&\n') + diffs.map(({ diff }) => diff).join('')
    if (diffs.length === 0 || text === '') continue
    await files.write(files.pathOf(`mutants/${name}/${MUTANT_DIFF}`), text)
    for (const { path } of diffs) await files.remove(files.pathOf(`mutants/${name}/${path}`))
    rewritten.push(name)
  }
  return rewritten
}

/** Returns the diff with the least context that `fits`; undefined if there is none, or if the whole file is shorter. */
export function shortestDiff(
  path: string,
  before: string,
  after: string,
  leastContext: number,
  fits: (diff: string) => boolean,
): string | undefined {
  const context = CONTEXTS.find((lines) => lines >= leastContext && fits(unifiedDiff(path, before, after, lines)))
  const diff = context === undefined ? undefined : unifiedDiff(path, before, after, context)
  return diff !== undefined && diff.length > after.length && after.length > 1000 ? undefined : diff
}

/** Returns '' if nothing has changed. */
function unifiedDiff(path: string, before: string, after: string, context: number): string {
  const above = (line: number): string[] => before.split('\n').slice(0, line - 1)
  const hunks = structuredPatch(path, path, before, after, '', '', { context }).hunks.flatMap((hunk) => [
    `@@ -${hunk.oldStart},${hunk.oldLines} +${hunk.newStart},${hunk.newLines} @@ ${
      above(hunk.oldStart).findLast((line) => HEADING.test(line)) ?? ''
    }`.trimEnd(),
    ...hunk.lines,
  ])
  return hunks.length === 0 ? '' : [`--- a/${path}`, `+++ b/${path}`, ...hunks, ''].join('\n')
}

/** Whether the diff turns this variant's solution into the mutant's file. */
function reproduces(variant: LoadedLesson, mutant: string, path: string, diff: string): boolean {
  const hunks = readDiff(fillDrawnValues(diff, variant.drawn ?? {}), MUTANT_DIFF, [])
  try {
    return (
      applyHunks(solvedIn(variant), hunks)[path] === variant.mutants.find(({ name }) => name === mutant)?.overlay[path]
    )
  } catch (error) {
    if (error instanceof PatchError) return false
    throw error
  }
}
