import { swarmNewsSchema, type Finding, type SwarmNews } from '../../contract/swarm.ts'
import { plural } from '../../lib/plural.ts'
import { Progress } from '../output/search-progress.ts'
import { nothingSchema } from '../search/messages.ts'
import type { SearchSandbox } from '../search/sandbox.ts'
import { awaitUntilDeadline } from './deadline.ts'
import { printFinding } from './print.ts'
import { toSchedule, type ReportedFinding, type SearchResult } from './report.ts'

export const TOO_SHORT = 'Time ran out before the first run finished. Increase --time.'

/**
 * [E30] Searches by the general rules in a sandbox whose swarm is open. Prints each finding as soon as it is known.
 * After `ms` it stops listening, even in the middle of a run; the caller then ends the sandbox.
 */
export async function searchByRules(
  sandbox: Pick<SearchSandbox, 'call'>,
  { ms, json }: { ms: number; json: boolean },
  save: (finding: Finding, name: string) => Promise<ReportedFinding>,
): Promise<SearchResult> {
  const found = { findings: [] as ReportedFinding[], runs: 0, tried: new Map<Finding['rule'], number>(), left: 0 }
  const progress = new Progress(json, () => `${plural(found.runs, 'run')} done, ${found.left} still planned`)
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
      if (!json) printFinding(finding)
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
  const failures = found.findings.map((finding) => ({
    seed: finding.seed,
    causes: [finding.cause],
    faults: finding.trial.faults,
    schedule: toSchedule(finding),
  }))
  const problems = !ended && found.runs === 0 ? [TOO_SHORT] : []
  return { ...found, failures, problems, verified: null, mismatches: [] }
}
