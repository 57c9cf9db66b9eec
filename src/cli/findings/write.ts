import fs from 'node:fs'
import path from 'node:path'
import type { Schedule } from '../../checks/scenario/schedule.ts'
import type { SavedFinding } from '../../contract/finding-link.ts'
import type { LinkMoment } from '../../contract/link.ts'
import type { Finding } from '../../contract/swarm.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { optionsText } from '../input/options-text.ts'
import { replaySchema } from '../search/messages.ts'
import type { SearchSandbox } from '../search/sandbox.ts'
import type { Target } from '../search/target.ts'
import { momentAt, writeFor, writeOut } from '../search/write-findings.ts'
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
  const files = await writeOut(out, [{ name, schedule, moment, check: finding.check?.text }], target)
  if (target.lesson) return { ...finding, files }
  return { ...finding, files, open: `faultline open ${shellQuote(dir)}${optionsText({ cluster, finding: files[0] })}` }
}

async function findMoment({ seed, trial, recording }: Finding, sandbox: SearchSandbox): Promise<LinkMoment | null> {
  const events = await sandbox.call({ kind: 'swarm.replay', seed, ...trial }, replaySchema)
  return momentAt(events, recording.moment.seq)
}

/** Writes the files of `--html` and `--junit`. */
export function writeReports(report: Report, { html, junit }: Outputs): void {
  if (html !== undefined) writeReport('--html', html, renderHtmlReport(report))
  if (junit !== undefined) writeReport('--junit', junit, renderJunitReport(report))
}

const writeReport = (option: string, file: string, text: string): void =>
  writeFor(option, file, () => {
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(file, text)
  })
