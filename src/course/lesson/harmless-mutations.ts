import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { HarmlessMutation } from '../../contract/lesson.ts'
import { harmlessSchema } from './schema.ts'
import { readYaml } from './yaml.ts'

export const HARMLESS_FILE = 'mutants/harmless.yaml'

/** [G6] Reads the generated mutants that may pass the checks. */
export function readHarmlessMutations(files: Files, problems: SourceProblem[]): HarmlessMutation[] {
  const text = getFileText(files, HARMLESS_FILE)
  if (text === undefined) return []
  const { data, lineOf } = readYaml(text, harmlessSchema, HARMLESS_FILE, problems)
  return (data?.harmless ?? []).flatMap(({ mutants }, group) =>
    mutants.map((name, i) => ({ name, line: lineOf('harmless', group, 'mutants', i) })),
  )
}
