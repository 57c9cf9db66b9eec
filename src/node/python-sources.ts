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

/** Reads the program that derives wrong solutions from a correct one, as the files of a folder .mutator/. */
export async function readMutator(): Promise<Record<string, string>> {
  const names = (await readdir(`${PYTHON}authoring`)).filter((name) => name.endsWith('.py'))
  const read = async (name: string) => [`.mutator/${name}`, await readText(`authoring/${name}`)]
  return Object.fromEntries(await Promise.all(names.map(read)))
}

/** Reads the program that proposes changes to a learner's code, by the names of its files. */
export async function readLocator(): Promise<Record<string, string>> {
  const names = (await readdir(`${PYTHON}locate`)).filter((name) => name.endsWith('.py'))
  const read = async (name: string) => [name, await readText(`locate/${name}`)]
  return {
    ...Object.fromEntries(await Promise.all(names.map(read))),
    'program.py': await readText('authoring/program.py'),
  }
}

/** Reads the files that each exported project gets from this repository. */
export async function readKit(): Promise<Kit> {
  const native = (await readdir(`${PYTHON}native`)).filter((name) => name.endsWith('.py'))
  const places = [
    ...native.map((name) => [name, `native/${name}`]),
    ...SHARED.map((name) => [name, `faultline/lab/${name}`]),
  ] as [string, string][]
  return {
    plugin: Object.fromEntries(await Promise.all(places.map(async ([name, place]) => [name, await readText(place)]))),
    lock: await readLock(),
  }
}
