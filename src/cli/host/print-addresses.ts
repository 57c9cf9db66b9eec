import type { RunSummary } from '../../contract/runtime.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Control } from '../../runtime/host/control.ts'
import type { Address } from '../../runtime/host/ports.ts'
import { formatFolderProblem } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { DEFAULT_CONTROL } from './options.ts'
import { bad, dim, printLine, seconds, strong } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'

/** The messages that a host prints for its user. */
export const formatLocalUrl = ({ port, broker }: Address): string =>
  `${broker === undefined ? 'http://' : ''}localhost:${port}`

/** A cluster's ports are opened later, with its Services. */
export function printAddresses(addresses: Address[], hasCluster: boolean): void {
  if (addresses.length === 0 && !hasCluster)
    printLine(
      `The lab publishes no ports: add ${strong('ports: ["8001:8001"]')} to a service of compose.yaml to reach it from this machine.`,
    )
  for (const address of addresses) {
    const moved = address.port === address.published ? '' : dim(`  (port ${address.published} is in use)`)
    printLine(`  ${address.service.padEnd(12)} ${strong(formatLocalUrl(address))}${moved}`)
  }
}

/** The address at which `npm start` serves the page, unless that port is taken. The host cannot know. */
const PAGE = 'http://localhost:4173/'

/** `running`: the host runs a lab that the page can show. */
export function printControlUrl({ address }: Control, running: boolean): void {
  printLine(`  ${'for a page'.padEnd(12)} ${PAGE}?host=${address}${running ? '#/host' : ''}`)
  printLine(
    `  ${' '.repeat(12)} ${dim('(if you use npm start; if the page is elsewhere, append ?host= and the rest to its address)')}`,
  )
  printLine(`  ${dim('Press Ctrl-C to stop.')}`)
}

export function printKubectlHint({ port }: Control, dir: string): void {
  const control = port === DEFAULT_CONTROL ? '' : ` --control ${port}`
  printLine(`  ${'kubectl'.padEnd(12)} npx faultline kubectl${control} ${dir} get pods`)
}

export function printPagesHint({ port }: Control, addresses: Address[]): void {
  const first = addresses.find(({ broker }) => broker === undefined)
  if (first)
    printLine(`  ${'/docs'.padEnd(12)} http://${first.service}.localhost:${port}/docs${dim('  (works offline, too)')}`)
}

export function printRunEnd({ hash, events, virtualNs, wallMs, reason, detail }: RunSummary): void {
  if (!hasEndedNormally({ reason })) printLine(bad(`The run ended early (${reason}): ${escapeControlChars(detail)}`))
  // Without a hash, the sandbox has crashed and there is no summary to print.
  if (hash !== '')
    printLine(
      `${strong(`${virtualNs / 1e9} virtual s`)} in ${seconds(wallMs)}, ${events} events, hash of the event log ${hash}`,
    )
}

export const hasEndedNormally = ({ reason }: Pick<RunSummary, 'reason'>): boolean =>
  reason === 'virtual-time' || reason === 'stopped'

export function printHostError(error: unknown): void {
  printLine(bad(getErrorMessage(error)))
  if (error instanceof UsageError)
    for (const problem of error.problems) printLine(bad(`  ${formatFolderProblem(problem)}`))
}
