import { shellQuote } from '../../lib/shell-quote.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { optionsText } from '../input/options-text.ts'
import { dim, printLine } from './print.ts'

const MAX_NAMED = 10

/** Names the files of `--out`, and how to replay the first. `project`: null for a lesson, which `run` refuses. */
export function printWrittenFiles(
  files: string[],
  project: string | null,
  cluster = false,
  before: string[] = [],
): void {
  const [first] = files
  if (first === undefined) return
  const more = files.length > MAX_NAMED ? ` and ${files.length - MAX_NAMED} more` : ''
  printLine(dim(`  wrote ${escapeControlChars(files.slice(0, MAX_NAMED).join(', '))}${more}`))
  if (project === null) return
  const options = optionsText({ cluster, before, schedule: first })
  printLine(dim(`  replay one: faultline run ${escapeControlChars(shellQuote(project) + options)}`))
}
