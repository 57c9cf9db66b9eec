import { mkdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import type { Schedule } from '../../checks/explore/schedule.ts'
import type { SavedFinding } from '../../contract/finding-link.ts'
import type { Finding } from '../../contract/swarm.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { optionsText } from '../input/options-text.ts'
import { renderHtmlReport } from './html.ts'
import { renderJunitReport } from './junit.ts'
import type { Report, ReportedFinding } from './report.ts'

export interface Outputs {
  out?: string
  html?: string
  junit?: string
  cluster?: boolean
}

async function write(option: string, file: string, text: string): Promise<string> {
  try {
    await mkdir(path.dirname(file), { recursive: true })
    await writeFile(file, text)
  } catch (error) {
    throw new UsageError(`${option}: ${file} cannot be written: ${getErrorMessage(error)}`)
  }
  return file
}

/**
 * [E43] Saves a finding in the folder of `--out`: its check, and its run in a file that both `run --schedule` and
 * `open --finding` read. `before`: the search's set-up steps.
 */
export async function saveFinding(
  finding: Finding,
  name: string,
  dir: string,
  before: string[],
  { out, cluster }: Outputs,
): Promise<ReportedFinding> {
  if (out === undefined) return finding
  const { moment: _moment, ...run } = finding.recording
  const saved: Schedule & SavedFinding = { format: 'faultline-schedule/1', ...run, finding, before }
  const file = await write('--out', path.join(out, `${name}.json`), `${JSON.stringify(saved, null, 1)}\n`)
  if (finding.check) await write('--out', path.join(out, `test_${name}.py`), finding.check.text)
  return {
    ...finding,
    open: `faultline open ${shellQuote(dir)}${optionsText({ cluster, finding: file })}`,
  }
}

/** Writes the files of `--html` and `--junit`, and returns their paths. */
export async function writeReports(report: Report, { html, junit }: Outputs): Promise<string[]> {
  return [
    ...(html === undefined ? [] : [await write('--html', html, renderHtmlReport(report))]),
    ...(junit === undefined ? [] : [await write('--junit', junit, renderJunitReport(report))]),
  ]
}
