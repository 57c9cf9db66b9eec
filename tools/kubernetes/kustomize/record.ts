import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { parseAllDocuments } from 'yaml'
import { kustomize } from '../../../src/lab/kubernetes/kustomize/build.ts'
import { createProblems } from '../../../src/lab/problems.ts'
import { program } from '../control-plane.ts'
import { CASES } from './cases.ts'

/** The objects in their order, or null for a refusal. */
type Outcome = unknown[] | null

const RECORD = new URL('../../../tests/lab/kubernetes/real-kustomize.json', import.meta.url)

export const recordedOutcomes = (): Record<string, Outcome> => JSON.parse(fs.readFileSync(RECORD, 'utf8'))

export function labOutcome(files: Record<string, string>): Outcome {
  const problems = createProblems('')
  const { documents } = kustomize(files, 'dev/kustomization.yaml', problems)
  return problems.list.length > 0 ? null : documents.map(({ value }) => value)
}

function realOutcome(files: Record<string, string>): Outcome {
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-kustomize-'))
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(home, name)), { recursive: true })
    fs.writeFileSync(path.join(home, name), text)
  }
  const { status, stdout } = spawnSync(program('kubectl'), ['kustomize', 'dev'], { cwd: home, encoding: 'utf8' })
  fs.rmSync(home, { recursive: true })
  return status === 0 ? parseAllDocuments(stdout).map((document) => document.toJS()) : null
}

/** Records what the real `kubectl kustomize` makes of each case, and compares the lab with it. */
export async function recordKustomize(): Promise<number> {
  const real = Object.entries(CASES).map(([name, files]) => [name, realOutcome(files)] as const)
  fs.writeFileSync(
    RECORD,
    `{\n${real.map((pair) => pair.map((one) => JSON.stringify(one)).join(': ')).join(',\n')}\n}\n`,
  )
  const differing = real.filter(([name, outcome]) => !isDeepStrictEqual(labOutcome(CASES[name]!), outcome))
  for (const [name] of differing) console.log(`differs: ${name}`)
  console.log(`${real.length - differing.length} of ${real.length} cases match`)
  return differing.length === 0 ? 0 : 1
}
