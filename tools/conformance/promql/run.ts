import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../../src/node/system/paths.ts'
import { judge, type Verdict } from './judge.ts'
import { Loaded } from './loaded.ts'
import { readTestFile } from './test-file.ts'

export const PROMQL_CASES = path.join(ROOT, 'tests/conformance/promql')

export interface Judged extends Verdict {
  file: string
  line: number
  expression: string
}

/** Every case of the `.test` files of a folder, or of a single file. */
export function runPromql(data: string): Judged[] {
  const found = fs.statSync(data, { throwIfNoEntry: false })
  if (!found) throw new Error(`there is no folder ${data}`)
  const files = found.isDirectory()
    ? fs
        .readdirSync(data)
        .filter((name) => name.endsWith('.test'))
        .sort()
        .map((name) => path.join(data, name))
    : [data]
  if (files.length === 0) throw new Error(`${data} has no files that end in .test`)
  return files.flatMap((file) => runText(fs.readFileSync(file, 'utf8'), path.basename(file)))
}

export function runText(text: string, file: string): Judged[] {
  let loaded = new Loaded()
  const judged: Judged[] = []
  for (const command of readTestFile(text, file)) {
    if (command.type === 'clear') loaded = new Loaded()
    else if (command.type === 'load') loaded.load(command)
    else judged.push({ file, line: command.line, expression: command.expression, ...judge(command, loaded) })
  }
  return judged
}

export interface PromqlSummary {
  passed: number
  failed: number
  skipped: number
}

export function summaryOf(judged: readonly Judged[]): PromqlSummary {
  const count = (wanted: Verdict['state']): number => judged.filter(({ state }) => state === wanted).length
  return { passed: count('passed'), failed: count('failed'), skipped: count('skipped') }
}

/** Lists each failure with its place, and counts the skipped cases by reason. */
export function reportOf(judged: readonly Judged[]): string {
  const failures = judged
    .filter(({ state }) => state === 'failed')
    .map(({ file, line, expression, reason }) => `${file}:${line}: ${expression}\n  ${reason}`)
  const skipped = Object.entries(
    Object.groupBy(
      judged.filter(({ state }) => state === 'skipped'),
      ({ reason }) => reason,
    ),
  ).map(([reason, some]) => `${some!.length} skipped: ${reason}`)
  const { passed, failed } = summaryOf(judged)
  return [...failures, ...skipped, `${passed} passed, ${failed} failed`].join('\n')
}
