import { engineMessageSchema } from '../../contract/runtime.ts'
import { failures } from './failures.ts'
import type { HostProcess } from './host-process.ts'

/** It prints what the sandbox replaces in the container's Node.js: the clocks and the entropy. */
const PROGRAM = 'import os, time; time.sleep(1); print(time.time(), time.monotonic(), os.urandom(16).hex())'

/**
 * [W15] Resolves when Python has run a program twice, with the same output. A host responds without Python, and its
 * engine reports that it is ready even if no interpreter can be made.
 */
export async function startPython(host: HostProcess): Promise<void> {
  if ((await runProgram(host, 'python-1')) !== (await runProgram(host, 'python-2'))) throw failures.notRepeatable()
}

function runProgram(host: HostProcess, runId: string): Promise<string> {
  return new Promise((resolve, reject) => {
    let printed = ''
    host.listen((raw) => {
      const { data: message } = engineMessageSchema.safeParse(raw)
      if (message?.runId !== runId) return
      if (message.type === 'output') printed += message.text
      else if (message.type === 'failed') reject(failures.noPython(message.message))
      else if (message.type === 'exited' && message.code === 0) resolve(printed)
      else if (message.type === 'exited')
        reject(failures.noPython(`${printed}Exit code ${message.code}. ${message.detail}`.trim()))
    })
    host.post({
      type: 'exec',
      runId,
      argv: ['python', '-c', PROGRAM],
      files: {},
      cwd: '/app',
      env: {},
      seed: 1,
      epoch: 0,
    })
  })
}
