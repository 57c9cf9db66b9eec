import type { Container } from './api.ts'
import type { OutputTail } from './terminal.ts'
import { runTestProgram, type TestProgram } from './test-program.ts'

/** What a container reports about itself. */
export interface ContainerFacts {
  /** The version of its Node.js. */
  node: string
  hasJspi: boolean
}

/** It uses the terminal as the host will. */
const PROGRAM: TestProgram = {
  file: 'probe.cjs',
  source: `
if (process.stdin.isTTY) process.stdin.setRawMode(true)
process.stdin.on('data', () => report(process.versions.node + ' ' + ('Suspending' in WebAssembly)))
prompt()`,
  input: '?\n',
}

/** [W9] Exchanges a line with a tiny program. If that works, the large download is worth making. */
export async function probe(container: Container, output: OutputTail): Promise<ContainerFacts> {
  const [node = '', hasJspi] = (await runTestProgram(container, PROGRAM, output)).split(' ')
  return { node, hasJspi: hasJspi === 'true' }
}
