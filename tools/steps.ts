import fs from 'node:fs'
import path from 'node:path'
import { sha256, sha256File, writeAtomic } from '../src/node/system/files.ts'
import { listImports, isScript, findReachable, collectSources } from '../src/node/system/imports.ts'
import { CACHE, ROOT } from '../src/node/system/paths.ts'
import { Progress } from '../src/node/system/step-progress.ts'

/**
 * A step of the set-up: its inputs, its outputs and its work. It runs only if the hash of its inputs has changed or an
 * output is missing. So a second set-up does nothing, and a stopped one continues where it was.
 */
export interface Step {
  name: string
  /** Everything the outputs depend on: hashes of files, versions. */
  inputs: string[]
  /** Absolute paths of files and folders that exist once the step is done. */
  outputs: string[]
  /** Runs the step although its inputs and outputs are as it left them. */
  isWanted?: boolean
  /** `made` waits for another step of the plan, whose outputs this one needs only part of the way through. */
  run(progress: Progress, made: Made): Promise<void> | void
}

export type Made = (task: string) => Promise<void>

/** For a step's inputs: the hashes of a script, and of all that it imports or starts. */
export const hashSources = (script: string): string[] =>
  collectSources(ROOT, [script]).map((file) => sha256File(path.join(ROOT, file)))

/** The same for the modules of a bundle, which contains nothing of the programs that they only start. */
export function hashImports(scripts: string[]): string[] {
  const hashes: string[] = []
  findReachable(scripts, (file) => {
    if (!fs.existsSync(path.join(ROOT, file))) return []
    const content = fs.readFileSync(path.join(ROOT, file))
    hashes.push(sha256(content))
    return isScript(file) ? listImports(file, content.toString()) : []
  })
  return hashes
}

/** For a step's inputs: stands for the hash of a large file that another step writes. Some copies keep only seconds. */
export function stateOf(folder: string, name: string): string {
  const { size, mtimeMs } = fs.statSync(path.join(folder, name))
  return `${name} ${size} ${Math.floor(mtimeMs / 1000)}`
}

const STAMPS = path.join(CACHE, 'steps')

const stampFile = (step: Step, stamps: string): string =>
  path.join(stamps, `${step.name.replaceAll(/[^a-z0-9]+/gi, '-')}.json`)

/** Returns the present state of the outputs. The size reveals an incomplete or foreign file. */
const outputState = (step: Step): string[] =>
  step.outputs.map((file) => {
    const stat = fs.statSync(file, { throwIfNoEntry: false })
    return stat === undefined ? 'missing' : stat.isDirectory() ? 'folder' : String(stat.size)
  })

export function isFresh(step: Step, stamps = STAMPS): boolean {
  const stamp = stampFile(step, stamps)
  if (step.isWanted || ![stamp, ...step.outputs].every((file) => fs.existsSync(file))) return false
  return fs.readFileSync(stamp, 'utf8') === stampText(step, outputState(step))
}

const stampText = (step: Step, outputs: string[]): string =>
  JSON.stringify({ key: sha256(step.inputs.join('\n')), outputs })

/** Runs the step unless its outputs are up to date. Returns whether it ran. */
export async function runStep(step: Step, stamps = STAMPS, made: Made = async () => {}): Promise<boolean> {
  if (isFresh(step, stamps)) return false
  fs.rmSync(stampFile(step, stamps), { force: true })
  const progress = new Progress(step.name)
  await step.run(progress, made)
  progress.end()
  writeAtomic(stampFile(step, stamps), stampText(step, outputState(step)))
  return true
}
