import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { DATABASE_FILE, MORE_FILE, optionalPath, SERVICE_FILE } from '../../src/process/image.ts'
import { megabytes } from '../../src/node/system/files.ts'
import { IMAGE, ROOT } from '../../src/node/system/paths.ts'
import { hashSources, type Step } from '../steps.ts'
import { SNAPSHOT, stateOfParts } from './manifest.ts'

const MAKER = path.join(ROOT, 'tools/sandbox/snapshot-program.ts')

/** Makes the memory of an interpreter that has imported everything. Each process starts as a copy of it. */
export function snapshotStep(): Step {
  const outputs = [SNAPSHOT, MORE_FILE, optionalPath(DATABASE_FILE), optionalPath(SERVICE_FILE)].map((name) =>
    path.join(IMAGE, name),
  )
  return {
    name: 'Memory snapshot',
    inputs: [process.version, ...hashSources('tools/sandbox/snapshot-step.ts'), ...stateOfParts()],
    outputs,
    async run(progress) {
      await runMaker(...outputs)
      const [first, ...larger] = outputs.map((file) => megabytes(fs.statSync(file).size))
      progress.note(`${first}, and over it ${larger.join(', ')}`)
    },
  }
}

function runMaker(...targets: string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [MAKER, ...targets], { stdio: ['ignore', 'ignore', 'pipe'] })
    let reason = ''
    child.stderr.on('data', (chunk) => (reason += String(chunk)))
    child.on('error', reject)
    child.on('close', (code) =>
      code === 0
        ? resolve()
        : reject(new Error(`the memory snapshot could not be made:\n${reason.trim().slice(-2000)}`)),
    )
  })
}
