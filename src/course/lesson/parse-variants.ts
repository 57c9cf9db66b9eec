import type { Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { readDraw, findDrawProblems, substituteDrawnValues, listVariantValues } from './draw-variants.ts'
import { parseLesson, type ParseOptions } from './parse.ts'

/** [G20] Parses each variant of a lesson that draws values. Problems of all are those of the first that has any. */
export function parseVariants(files: Files, options: ParseOptions): LoadedLesson {
  const draw = readDraw(files)
  if (draw === null) return parseLesson(files, options)
  const variants = listVariantValues(draw).map((drawn) => ({
    ...parseLesson(substituteDrawnValues(files, drawn), options),
    drawn,
  }))
  const wrong = findDrawProblems(files, draw)
  const problems = wrong.length > 0 ? wrong : (variants.find((one) => one.problems.length > 0)?.problems ?? [])
  const fatal = wrong.length > 0 ? wrong : (variants.find((one) => one.fatal.length > 0)?.fatal ?? [])
  return { ...variants[0]!, problems, fatal, variants }
}
