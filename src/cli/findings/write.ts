import path from 'node:path'
import type { Schedule } from '../../checks/explore/schedule.ts'
import type { SavedFinding } from '../../contract/finding-link.ts'
import type { LinkMoment } from '../../contract/link.ts'
import type { Finding } from '../../contract/swarm.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { optionsText } from '../input/options-text.ts'
import { replaySchema } from '../search/messages.ts'
import type { SearchSandbox } from '../search/sandbox.ts'
import type { Target } from '../search/target.ts'
import { momentAt, writeOut, writeOutput } from '../search/write-findings.ts'
import { renderHtmlReport } from './html.ts'
import { renderJunitReport } from './junit.ts'
import { toSchedule, type Report, type ReportedFinding } from './report.ts'

export interface Outputs {
  out?: string
  html?: string
  junit?: string
  cluster?: boolean
}

/** What has been searched. `before`: the search's set-up steps. */
export interface Searched {
  dir: string
  target: Target
  before: string[]
}

/**
 * [E43] Saves a finding in the folder of `--out`: its check, and its run in a file that both `run --schedule` and
 * `open --finding` read. A lesson's finding also gets a link, for which `sandbox` repeats the run.
 */
export async function saveFinding(
  finding: Finding,
  name: string,
  { dir, target, before }: Searched,
  sandbox: SearchSandbox,
  { out, cluster }: Outputs,
): Promise<ReportedFinding> {
  if (out === undefined) return finding
  const schedule: Schedule & SavedFinding = { ...toSchedule(finding), finding, before }
  const moment = target.lesson && (await findMoment(finding, sandbox))
  const files = await writeOut(out, [{ name, schedule, moment }], target)
  if (finding.check) files.push(await writeOutput('--out', path.join(out, `test_${name}.py`), finding.check.text))
  if (target.lesson) return { ...finding, files }
  return { ...finding, files, open: `faultline open ${shellQuote(dir)}${optionsText({ cluster, finding: files[0] })}` }
}

async function findMoment({ seed, trial, recording }: Finding, sandbox: SearchSandbox): Promise<LinkMoment | null> {
  const events = await sandbox.call({ kind: 'swarm.replay', seed, ...trial }, replaySchema)
  return momentAt(events, recording.moment.seq)
}

/** Writes the files of `--html` and `--junit`. */
export async function writeReports(report: Report, { html, junit }: Outputs): Promise<void> {
  if (html !== undefined) await writeOutput('--html', html, renderHtmlReport(report))
  if (junit !== undefined) await writeOutput('--junit', junit, renderJunitReport(report))
}
