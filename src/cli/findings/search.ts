import { swarmNewsSchema, type Finding, type SwarmNews } from '../../contract/swarm.ts'
import { plural } from '../../lib/plural.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import { optionsText } from '../input/options-text.ts'
import { dim, mark, printLine, seconds, strong } from '../output/print.ts'
import { Progress } from '../output/search-progress.ts'
import { nothingSchema } from '../search/messages.ts'
import type { SearchSandbox } from '../search/sandbox.ts'
import { awaitUntilDeadline } from './deadline.ts'
import { leftText, formatFindingLines, formatSearchVerdict, type Report, type ReportedFinding } from './report.ts'
import type { Outputs } from './write.ts'

export const TOO_SHORT = 'Time ran out before the first run had ended. Allow more with --time.'

/**
 * [E30] Searches by the general rules in a sandbox whose swarm is open. Prints each finding as soon as it is known.
 * After `ms` it stops listening, even in the middle of a run; the caller then ends the sandbox.
 */
export async function searchByRules(
  sandbox: Pick<SearchSandbox, 'call'>,
  { ms, json }: { ms: number; json: boolean },
  save: (finding: Finding, name: string) => Promise<ReportedFinding>,
): Promise<Pick<Report, 'findings' | 'runs' | 'tried' | 'left' | 'problems'>> {
  const found = { findings: [] as ReportedFinding[], runs: 0, tried: new Map<Finding['rule'], number>(), left: 0 }
  const progress = new Progress(json, () => `${plural(found.runs, 'run')}, ${found.left} aimed ones to go`)
  let saving = Promise.resolve()
  let isOver = false
  /** The causes that are proven. `describing` ends when the last one has its line of code. */
  const causes = new Set<string>()
  let describing: PromiseWithResolvers<void> | undefined
  const tell = (news: SwarmNews): void => {
    if (isOver) return
    if (news.kind === 'ran') {
      if (news.cause !== null && !causes.has(news.cause)) describing = Promise.withResolvers()
      if (news.cause !== null) causes.add(news.cause)
      found.runs++
      found.left = news.aimsLeft ?? 0
      if (news.rule) found.tried.set(news.rule, (found.tried.get(news.rule) ?? 0) + 1)
      progress.tick()
    }
    if (news.kind !== 'found' || !news.isShortest) return
    describing?.resolve()
    saving = saving.then(async () => {
      const finding = await save(news.finding, news.finding.check?.name ?? news.finding.rule)
      found.findings.push(finding)
      progress.clear()
      if (!json) sayFinding(finding)
    })
    // The error is thrown below, once the search has ended.
    saving.catch(() => {})
  }
  const searching = sandbox.call({ kind: 'swarm.search', ms }, nothingSchema, { schema: swarmNewsSchema, tell })
  const ended = await awaitUntilDeadline(performance.now() + ms, searching)
  if (!ended) await Promise.race([describing?.promise, searching])
  isOver = true
  await saving
  progress.clear()
  return { ...found, problems: !ended && found.runs === 0 ? [TOO_SHORT] : [] }
}

export function sayFinding(finding: ReportedFinding): void {
  printLine(
    `\n${mark(false)} ${strong(escapeControlChars(finding.title))}\n${indent(escapeControlChars(formatFindingLines(finding).join('\n')), '    ')}`,
  )
}

export function printSearchVerdict(report: Report, { out, cluster }: Outputs, before: string[]): void {
  const { findings, problems, left, wallMs } = report
  printLine(
    `\n${mark(findings.length + problems.length === 0)} ${strong(formatSearchVerdict(report))} ${dim(`(${seconds(wallMs)})`)}`,
  )
  if (left > 0) printLine(`  ${leftText(left)}`)
  if (findings.length === 0) return
  printLine(
    dim(
      out === undefined
        ? '  Add --out FOLDER to save each finding as a pytest check, and as a run for the debugger.'
        : `  The checks are in ${escapeControlChars(out)}. Copy them to checks/, and \`faultline test DIR${escapeControlChars(optionsText({ cluster, before }))}\` fails until the bugs are cured.`,
    ),
  )
}
