import { readdir, readFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import type { Kit } from '../lab/export/project.ts'

const PYTHON = fileURLToPath(new URL('../../python/', import.meta.url))
/** The parts of the `lab` fixture that are the same on real machines. */
const SHARED = [
  'lab.py',
  'records.py',
  'checks.py',
  'crashes.py',
  'experiments.py',
  'learner_tests.py',
  'searches.py',
  'bill.py',
  'failures.py',
  'failure_points.py',
  'invariants.py',
  'bad_inputs.py',
  'hints.py',
  'cluster.py',
  'images.py',
  'draw.py',
  'model.py',
]

/** Grades and exports carry the hashes of these texts, which must not depend on a checkout's line endings. */
const readText = async (name: string): Promise<string> =>
  (await readFile(PYTHON + name, 'utf8')).replaceAll('\r\n', '\n')

/** Reads the list of the sandbox's packages. */
export const readLock = (): Promise<string> => readText('requirements.lock')

/** Reads the Python files of a folder, by their names after `prefix`. */
async function readProgram(folder: string, prefix = ''): Promise<Record<string, string>> {
  const names = (await readdir(PYTHON + folder)).filter((name) => name.endsWith('.py'))
  const read = async (name: string) => [prefix + name, await readText(`${folder}/${name}`)]
  return Object.fromEntries(await Promise.all(names.map(read)))
}

/** Reads the program that derives mutants from a correct one, as the files of a folder .mutator/. */
export const readMutator = (): Promise<Record<string, string>> => readProgram('authoring', '.mutator/')

/** Reads the program that proposes changes to a learner's code, by the names of its files. */
export const readLocator = async (): Promise<Record<string, string>> => ({
  ...(await readProgram('locate')),
  'program.py': await readText('authoring/program.py'),
})

/** Reads the program that makes the changes for a defence, by the names of its files. */
export const readDefender = async (): Promise<Record<string, string>> => ({
  ...(await readProgram('authoring')),
  ...(await readProgram('locate')),
  ...(await readProgram('defence')),
})

/** Reads the programs that make and play incidents, by the names of their files. */
export const readIncidentProgram = async (): Promise<Record<string, string>> => ({
  ...(await readDefender()),
  ...(await readProgram('incident')),
})

/** Reads the files that each exported project gets from this repository. */
export async function readKit(): Promise<Kit> {
  const shared = SHARED.map(async (name) => [name, await readText(`faultline/lab/${name}`)])
  return {
    plugin: { ...(await readProgram('native')), ...Object.fromEntries(await Promise.all(shared)) },
    lock: await readLock(),
    projectPackages: await readText('project-packages.lock'),
  }
}
