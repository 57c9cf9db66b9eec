import { execFileSync } from 'node:child_process'
import { nameOfCheck } from '../../src/contract/check-names.ts'
import type { CheckResult } from '../../src/contract/grade.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Submission } from './class.ts'
import { SOURCE } from './run.ts'

interface Variant {
  name: string
  checks: Pick<CheckResult, 'id' | 'outcome'>[]
}

function prove(lesson: string): Variant[] {
  const args = [SOURCE, 'check', `lessons/${lesson}`, '--json']
  const json = execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8', maxBuffer: Infinity })
  return (JSON.parse(json) as { lessons: [{ variants: Variant[] }] }).lessons[0].variants
}

/**
 * A mutant need not name the checks in which it only breaks a promise. This expects of each wrong submission all that
 * `faultline check` sees its mutant fail.
 */
export function withProvedFailures(handedIn: readonly Submission[]): Submission[] {
  const proofs = new Map([...new Set(handedIn.map(({ lesson }) => lesson))].map((id) => [id, prove(id)]))
  return handedIn.map((one) => {
    if (one.expected.is !== 'wrong') return one
    const { checks } = proofs.get(one.lesson)!.find(({ name }) => name === one.kind)!
    const failed = checks.filter(({ outcome }) => outcome !== 'passed').map(({ id }) => nameOfCheck(id))
    return { ...one, expected: { is: 'wrong', fails: [...new Set([...one.expected.fails, ...failed])] } }
  })
}
