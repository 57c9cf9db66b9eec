import type { Container } from './api.ts'
import { failures } from './failures.ts'
import { toFileSystemTree } from './files.ts'
import { openTerminal, type OutputTail } from './terminal.ts'

/** A small program for a container's Node.js. Its source calls `report(text)` with its result, or throws. */
export interface TestProgram {
  file: string
  source: string
  /** Typed into its terminal once it has called `prompt()`. */
  input?: string
}

const PROMPT = 'Waiting for input.'
/** A program that has reported waits to be killed, because its exit could overtake its output. */
const PRELUDE = `const report = (text) => { console.log('Result: <' + text + '>'); setInterval(() => {}, 1000) }
const prompt = () => console.log('${PROMPT}')
`

/** Returns what the program reports, and ends it. */
export async function runTestProgram(
  container: Container,
  { file, source, input }: TestProgram,
  output: OutputTail,
): Promise<string> {
  await container.mount(toFileSystemTree({ [file]: PRELUDE + source }))
  const process = await container.spawn('node', [file])
  let unsent = input
  return new Promise<string>((resolve, reject) => {
    const write = openTerminal(process, (chunk) => {
      output.add(chunk)
      const text = output.text()
      const [, result] = /^Result: <(.*)>$/m.exec(text) ?? []
      if (result !== undefined) resolve(result)
      else if (unsent !== undefined && text.includes(PROMPT)) {
        write(unsent)
        unsent = undefined
      }
    })
    process.exit.then(
      (code) =>
        reject(
          failures.notStarted(
            'The WebContainer could not run a test program',
            `${output.text()}\nExit code ${code}.`.trim(),
          ),
        ),
      reject,
    )
  }).finally(() => process.kill())
}
