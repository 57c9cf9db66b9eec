import type { Container } from './api.ts'
import { failures } from './failures.ts'
import { toFileSystemTree } from './project.ts'
import { openTerminal, type OutputTail } from './terminal.ts'

/** What a container reports about itself. */
export interface ContainerFacts {
  /** The version of its Node.js. */
  node: string
  hasJspi: boolean
}

const FILE = 'probe.cjs'
const PROMPT = 'Waiting for input.'
/** It uses the terminal as the host will, and runs until it is killed. */
const PROGRAM = `
if (process.stdin.isTTY) process.stdin.setRawMode(true)
process.stdin.on('data', () => {
  console.log('Node.js ' + process.versions.node + ('Suspending' in WebAssembly ? ' with' : ' without') + ' JSPI')
})
console.log('${PROMPT}')
`

/** [W9] Exchanges a line with a tiny program. If that works, the large download is worth making. */
export async function probe(container: Container, output: OutputTail): Promise<ContainerFacts> {
  await container.mount(toFileSystemTree({ [FILE]: PROGRAM }))
  const process = await container.spawn('node', [FILE])
  let hasAsked = false
  return new Promise<ContainerFacts>((resolve, reject) => {
    const write = openTerminal(process, (chunk) => {
      output.add(chunk)
      const text = output.text()
      const found = /Node\.js (\S+) (with|without) JSPI/.exec(text)
      if (found) resolve({ node: found[1]!, hasJspi: found[2] === 'with' })
      else if (text.includes(PROMPT) && !hasAsked) {
        hasAsked = true
        write('?\n')
      }
    })
    process.exit.then(
      () => reject(failures.notStarted('The WebContainer could not run a test program', output.text())),
      reject,
    )
  }).finally(() => process.kill())
}
