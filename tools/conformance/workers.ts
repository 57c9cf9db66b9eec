import fs from 'node:fs'
import path from 'node:path'
import { withPackages } from '../../src/node/packages/provide-packages.ts'
import { LOCK, ROOT } from '../../src/node/system/paths.ts'
import { pinned, pythonWith, type CPython } from '../parity/cpython.ts'
import { labOf } from '../parity/lab.ts'
import { foldersIn, textsIn } from '../parity/program.ts'
import { readCase, type Case } from './case.ts'

/** The cases in tests/workers: workers of Celery and RQ with their child processes, on Redis. */
const CASES = path.join(ROOT, 'tests/workers')
const KIT_FOLDER = path.join(CASES, 'kit')
const KIT = textsIn(KIT_FOLDER)

/** What these packages need of the sandbox's own. */
const OF_THE_SANDBOX = /^(click|packaging|python-dateutil|redis|six|typing-extensions|tzdata)==/

/** Returns all cases, or those that `names` has. */
export function workerCases(names: string[] = []): Case[] {
  return (names.length > 0 ? names : foldersIn(CASES)).map((name) => {
    const one = readCase('redis', name, path.join(CASES, name))
    return { ...one, id: `workers/${name}`, files: { ...KIT, ...one.files } }
  })
}

/** Fetches the packages that a case needs in the sandbox. */
export async function provided(one: Case): Promise<Case> {
  // The kit's lock spares each case the index. A case with other versions must not rewrite it.
  const locked = one.files['requirements.txt'] === KIT['requirements.txt'] ? KIT_FOLDER : null
  return { ...one, lab: await withPackages(locked, one.files, labOf(one), 'project') }
}

export function workersPython(say: (text: string) => void): Promise<CPython> {
  const shared = pinned(fs.readFileSync(LOCK, 'utf8')).filter((pin) => OF_THE_SANDBOX.test(pin))
  return pythonWith('workers', [...pinned(KIT['requirements.txt']!), ...shared], say)
}
