import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { HarmlessMutation } from '../../contract/lesson.ts'
import { harmlessSchema } from './schema.ts'
import { readYaml } from './yaml.ts'

export const HARMLESS_FILE = 'mutants/harmless.yaml'
const MISNAMED = 'mutants/harmless.yml'

/** [G6] Reads the generated mutants that may pass the checks. */
export function readHarmlessMutations(files: Files, problems: SourceProblem[]): HarmlessMutation[] {
  if (MISNAMED in files)
    problems.push({
      file: MISNAMED,
      line: 1,
      key: '',
      message: 'this file is not read.',
      help: `Rename it to ${HARMLESS_FILE}.`,
    })
  const text = getFileText(files, HARMLESS_FILE)
  if (text === undefined) return []
  const { data, lineOf } = readYaml(text, harmlessSchema, HARMLESS_FILE, problems)
  return (data?.harmless ?? []).flatMap(({ mutants }, group) =>
    mutants.map((name, i) => ({ name, line: lineOf('harmless', group, 'mutants', i) })),
  )
}

/** A mutant's name as YAML. */
export const quoteMutationName = (name: string): string => `'${name.replaceAll("'", "''")}'`

/** Appends an entry without a reason, which the lesson's problems then ask for. */
export function withHarmlessEntry(text = '', name: string): string {
  const indent = /^( *)- /m.exec(text)?.[1] ?? '  '
  const entry = ['- why: ', '  mutants:', `    - ${quoteMutationName(name)}`].map((line) => `${indent}${line}\n`)
  return `${text.trimEnd() || 'harmless:'}\n${entry.join('')}`
}
