import * as z from 'zod'
import { ARCHIVE } from '../../contract/edition.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { fillDrawnValues } from '../../contract/lesson-variants.ts'
import { formatCodeList, findClosestName } from '../../lab/problems.ts'
import { peekFrontmatter } from './frontmatter.ts'
import { foldersUnder, filesUnder } from './overlay.ts'
import { drawSchema } from './schema.ts'

/** What a lesson draws for each learner: the possible values by their names. */
export type Draw = Record<string, (string | number)[]>

/** The most variants of one lesson. `faultline check` proves each. */
const MAX_VARIANTS = 10
/** The most places to report that name no value. */
const MAX_REPORTED = 100
/** Holds files that only learners with a certain value get. Those in its folder solution/ belong to the solution. */
const FOLDER = 'drawn'

/** Reads `draw` from the frontmatter. The rest may be valid only once the values are in their places. */
export function readDraw(files: Files): Draw | null {
  const source = getFileText(files, 'lesson.md') ?? ''
  // The editor asks after every keystroke, and most lessons draw nothing.
  if (!/\bdraw["']?\s*:/.test(source)) return null
  return peekFrontmatter(source, z.object({ draw: drawSchema }))?.draw ?? null
}

/** The values of each variant. The first has the first value of every name. */
export function listVariantValues(draw: Draw): Record<string, string>[] {
  const names = Object.entries(draw)
  const all = names.reduce((product, [, values]) => product * values.length, 1)
  // A step that has no divisor in common with `all` meets each combination once, and mixes them.
  let step = Math.max(1, Math.floor(all * 0.618))
  while (divisor(step, all) > 1) step++
  return Array.from({ length: Math.min(MAX_VARIANTS, all) }, (_, variant) => {
    let place = (variant * step) % all
    return Object.fromEntries(
      names.map(([name, values]) => {
        const value = values[place % values.length]!
        place = Math.floor(place / values.length)
        return [name, String(value)]
      }),
    )
  })
}

const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b))

/** The lesson's files with these values in their places: `drawn_item` is "teapot", and `Drawn_item` is "Teapot". */
export function substituteDrawnValues(files: Files, values: Record<string, string>): Files {
  const chosen = [...new Set(Object.values(values))].flatMap((value) =>
    Object.entries(filesUnder(files, `${FOLDER}/${value}`)).map(
      ([path, file]) => [path.startsWith('solution/') ? path : `start/${path}`, file] as const,
    ),
  )
  const all = [...Object.entries(files).filter(([path]) => !path.startsWith(`${FOLDER}/`)), ...chosen]
  return Object.fromEntries(
    all.map(([path, file]) => [path, typeof file === 'string' ? fillDrawnValues(file, values) : file]),
  )
}

/** Places that name no value, and folders that nobody gets. */
export function findDrawProblems(files: Files, draw: Draw): SourceProblem[] {
  let left = MAX_REPORTED
  const names = Object.keys(draw)
  const wrong = Object.entries(files).flatMap(([file, text]) =>
    typeof text !== 'string' || file === ARCHIVE
      ? []
      : text.split('\n').flatMap((line, i) =>
          [...line.matchAll(/\b[Dd]rawn_(\w*)/g)]
            .filter(([, name = '']) => !names.some((known) => name.startsWith(known)) && left-- > 0)
            .map(([found, name = '']): SourceProblem => {
              const near = findClosestName(name, names)
              return {
                file,
                line: i + 1,
                key: '',
                message: `${found} does not match any name under \`draw\``,
                help: `${near ? `Did you mean drawn_${near}? ` : ''}The lesson draws ${formatCodeList(names)}.`,
              }
            }),
        ),
  )
  const values = Object.values(draw).flat().map(String)
  const unused = foldersUnder(files, FOLDER)
    .filter((name) => !values.includes(name))
    .map((name): SourceProblem => ({
      file: `${FOLDER}/${name}`,
      line: 1,
      key: '',
      message: `no learner gets the files in ${FOLDER}/${name}`,
      help: `Name the folder after one of the values in \`draw\`: ${formatCodeList(values)}.`,
    }))
  return [...wrong, ...unused]
}
