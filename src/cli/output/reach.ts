import type { Files } from '../../contract/files.ts'
import { hasProgram, type Lab } from '../../contract/lab.ts'
import { hasSucceeded } from '../../contract/reach.ts'
import type { Reach } from '../../contract/workload.ts'
import { NO_TABLE, suggestMigration } from '../../lab/compose/migrations.ts'
import { groupBy } from '../../lib/group-by.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { dim, mark, printLine, strong } from './print.ts'

type Project = { lab: Lab; files: Files }

/** [E21] Prints what each endpoint gets without faults, and why the others are not sent. */
export function printReach(reach: Reach[], project: Project, notes: string[] = []): void {
  const by = (wanted: Reach['result']): Reach[] => reach.filter(({ result }) => result === wanted)
  const succeeding = reach.filter(hasSucceeded).length
  if (reach.length > 0)
    printLine(strong(`Without faults, ${succeeding} of ${plural(reach.length, 'endpoint')} succeeded:`))
  for (const { status, endpoint } of by('reached'))
    printLine(`  ${mark(true)} ${status} ${escapeControlChars(endpoint)}`)
  for (const { status, endpoint, detail } of by('once'))
    printLine(
      `  ${mark(true)} ${status} ${escapeControlChars(endpoint)} ${dim(`(sent only before the faults: ${escapeControlChars(detail)})`)}`,
    )
  for (const { status, endpoint, detail } of by('failed')) {
    printLine(`  ${mark(false)} ${status || '---'} ${escapeControlChars(endpoint)}`)
    if (detail !== '') printLine(dim(`        ${escapeControlChars(detail)}`))
  }
  for (const [why, all] of groupBy(by('skipped'), ({ detail }) => detail)) {
    printLine(dim(`  Not sent, because ${escapeControlChars(why)}:`))
    for (const { endpoint } of all) printLine(dim(`        ${escapeControlChars(endpoint)}`))
  }
  for (const note of notes) printLine(dim(`  ${escapeControlChars(note)}`))
  const lacking = by('failed').find(({ detail }) => NO_TABLE.test(detail))
  if (lacking) printLine(`  A table is missing. ${escapeControlChars(howToMakeTables(lacking, project))}`)
  else if (reach.length > 0 && succeeding === 0)
    printLine(
      '  Add set-up steps with --before or --setup, a token with --header, or your own requests with --request.',
    )
}

function howToMakeTables({ endpoint }: Reach, { lab, files }: Project): string {
  const own = lab.services.filter(hasProgram)
  const service = own.find(({ name }) => endpoint.includes(`//${name}:`)) ?? own[0]
  const option = service && suggestMigration(service, lab.services, files)
  return option
    ? `Run the migrations first: ${option}`
    : 'Add a step that creates it: a command with --before "SERVICE COMMAND", or a request with --setup "METHOD URL".'
}
