import { createWriteStream, type WriteStream } from 'node:fs'
import type { LabEvent } from '../../contract/events.ts'
import { kubectlLine } from '../../contract/kubectl.ts'
import type { Lab } from '../../contract/lab.ts'
import { describeEvent } from '../../views/reducers/describe.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { bad, dim, printLine, strong } from './print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { assertReplaceableFile } from '../../node/output/named-file.ts'

/** `--log FILE`: writes a run's events, one JSON object per line. */
export function openLog(file: string): Promise<WriteStream> {
  assertReplaceableFile('--log', file)
  const stream = createWriteStream(file)
  return new Promise((resolve, reject) => {
    stream.on('open', () => resolve(stream))
    stream.on('error', (error) => reject(new UsageError(`--log ${file} cannot be written: ${error.message}`)))
  })
}

export const closeLog = (stream: WriteStream): Promise<void> =>
  new Promise((resolve) => {
    stream.end(() => resolve())
  })

export const writeLog = (log: WriteStream, events: readonly LabEvent[]): void => {
  log.write(events.map((event) => `${JSON.stringify(event)}\n`).join(''))
}

/** Prints what users want to see of a run on a terminal: the services' own output, and what went wrong. */
export function printEvent(event: LabEvent, lab: Lab): void {
  const tell = (text: string, who = event.process || 'lab'): void =>
    printLine(`${dim((event.t / 1e9).toFixed(3).padStart(9))} ${strong(who.padEnd(widthOfNames(lab)))} ${text}`)
  if (lab.cluster && sayOfCluster(event, tell)) return
  if (event.kind === 'stdout' || event.kind === 'stderr')
    for (const line of event.text.trimEnd().split('\n')) tell(escapeControlChars(line))
  else if (event.kind === 'process.exit')
    tell(bad(`ended with code ${event.code}${event.detail === '' ? '' : `: ${escapeControlChars(event.detail)}`}`))
  else if (event.kind === 'problem')
    tell(
      bad(
        `${event.file ? `${escapeControlChars(event.file)}:${event.line ?? 1}: ` : ''}${escapeControlChars(event.message)}`,
      ),
    )
  else if (event.kind === 'process.unhealthy') tell(bad(`unhealthy: ${escapeControlChars(event.detail)}`))
  else if (event.kind === 'note') tell(escapeControlChars(event.text))
  else if (event.kind === 'client.failed') tell(bad(`${event.request}: ${escapeControlChars(event.error)}`))
  else if ((event.kind === 'http.response' || event.kind === 'http.failed') && event.request !== undefined) {
    tell(
      event.kind === 'http.failed'
        ? bad(`${event.request}: ${escapeControlChars(event.error)}`)
        : `${event.request}: ${event.status} ${escapeControlChars(event.body.text)}`,
    )
  }
}

/** A pod has the name of its Deployment, a hash and a suffix. */
const widthOfNames = ({ services }: Lab): number =>
  Math.max(10, ...services.flatMap(({ name, workload }) => (workload ? [`${name}-5d8f7c6b9d-x2x4z`.length] : [])))

/** Prints the life of pods, rollouts, warnings and kubectl's output. Returns false for any other event. */
function sayOfCluster(event: LabEvent, tell: (text: string, who?: string) => void): boolean {
  const lines = (text: string): string[] => (text === '' ? [] : escapeControlChars(text).trimEnd().split('\n'))
  if (event.kind === 'command' && event.command.type === 'kubectl')
    tell(strong(`$ ${escapeControlChars(kubectlLine(event.command.args))}`), 'kubectl')
  else if (event.kind === 'kubectl') {
    for (const line of lines(event.stdout)) tell(line, 'kubectl')
    for (const line of lines(event.stderr)) tell(event.code ? bad(line) : line, 'kubectl')
  } else if (event.kind === 'cluster.pod') tell(dim(`pod: ${escapeControlChars(describeEvent(event))}`))
  else if (event.kind === 'cluster.endpoints') tell(dim(escapeControlChars(describeEvent(event))), 'cluster')
  else if (event.kind === 'cluster.rollout')
    tell((event.state === 'stalled' ? bad : strong)(escapeControlChars(describeEvent(event))), 'cluster')
  else if (event.kind === 'cluster.event' && (event.type === 'Warning' || TELLING.includes(event.reason)))
    tell((event.type === 'Warning' ? bad : dim)(escapeControlChars(describeEvent(event))), event.process || 'cluster')
  // In a cluster, containers end all the time.
  else if (event.kind === 'process.exit' && (event.code === 0 || (event.cause === 'stop' && event.code === 143)))
    tell(dim(`ended with code ${event.code}`))
  else return false
  return true
}

/** The reasons of normal events that no other line explains. */
const TELLING = ['Killing', 'SuccessfulRescale', 'Completed']
