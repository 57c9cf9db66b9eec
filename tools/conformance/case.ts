import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Line } from '../parity/observation.ts'
import { foldersIn, isNamed, KIT as OBSERVATION_KIT, textsIn, type Program } from '../parity/program.ts'
import { defaultCompose, SYSTEMS, type System } from './systems.ts'

/**
 * A conformance case: the folder tests/conformance/SYSTEM/NAME/. It has a main.py, and a compose.yaml if it needs more
 * than one client and one server with default settings. expected.jsonl is the output of the real server's client. Two
 * more files are optional: sandbox.jsonl, the sandbox's output if it differs on purpose (docs/projects/FIDELITY.md says why),
 * and sandbox-only.txt, the reason why no real server can run the case.
 */
export interface Case extends Program {
  area: System
  /** The sandbox's output, if it differs on purpose. */
  inSandbox: Line[] | null
}

const CASES = path.join(ROOT, 'tests/conformance')
const KIT = path.join(CASES, 'kit')
const NOT_THE_PROGRAM = ['expected.jsonl', 'sandbox.jsonl', 'sandbox-only.txt']

/** Returns all cases, or those whose system, name or SYSTEM/NAME is in `wanted`. */
export function findCases(wanted: string[] = []): Case[] {
  const all = SYSTEMS.flatMap((system) => namesOf(system).map((name) => readCase(system, name)))
  const unknown = wanted.filter(
    (word) => !(SYSTEMS as readonly string[]).includes(word) && !all.some((one) => isNamed(one, word)),
  )
  if (unknown.length > 0)
    throw new Error(
      `there is no conformance case or system named ${unknown.join(', ')}. The systems: ${SYSTEMS.join(', ')}`,
    )
  return wanted.length === 0 ? all : all.filter((one) => wanted.some((word) => isNamed(one, word)))
}

function namesOf(system: System): string[] {
  const folder = path.join(CASES, system)
  return fs.existsSync(folder) ? foldersIn(folder) : []
}

export function readCase(system: System, name: string, folder = path.join(CASES, system, name)): Case {
  const own = textsIn(folder)
  if (own['main.py'] === undefined && own['compose.yaml'] === undefined)
    throw new Error(`tests/conformance/${system}/${name} has neither main.py nor compose.yaml`)
  if (own['faults.json'] !== undefined && own['sandbox-only.txt'] === undefined) {
    throw new Error(
      `tests/conformance/${system}/${name}: no real server can be given faults.json: say so in sandbox-only.txt`,
    )
  }
  const files = {
    'observe.py': fs.readFileSync(path.join(OBSERVATION_KIT, 'observe.py'), 'utf8'),
    ...textsIn(KIT),
    'compose.yaml': defaultCompose(system),
    ...own,
  }
  for (const file of NOT_THE_PROGRAM) delete files[file as keyof typeof files]
  return {
    area: system,
    id: `${system}/${name}`,
    folder,
    form: 'lab',
    files,
    twice: false,
    sandboxOnly: own['sandbox-only.txt'] !== undefined,
    inSandbox: linesIn(own['sandbox.jsonl']),
  }
}

const linesIn = (text: string | undefined): Line[] | null =>
  text === undefined
    ? null
    : text
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line) as Line)
