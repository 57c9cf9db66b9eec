import { toSendAction } from '../../../course/review/trial-log.ts'
import { buildArchitectureDiagram } from '../../../views/reducers/architecture.ts'
import type { Files, Lesson } from '../../shared/stores/contract.ts'
import type { TrialRunner } from '../../lab/stores/trial-run.ts'

const IGNORED = '__pycache__/\n.pytest_cache/\n.venv/\nnode_modules/\n'
/** Seconds in which consumers and other background work get to act on the requests. */
const SETTLE = 10

/** [D18] What a repository has beside the project: a diagram from a run of its files, and a .gitignore. */
export async function repositoryFiles({ requests: saved, start }: Lesson, tryOut: TrialRunner): Promise<Files> {
  // A lesson also lets the learner look into its partners, such as the payment provider. No client of the system does.
  const partners = Object.keys(start).flatMap((path) => /^partners\/([^/]+)\//.exec(path)?.[1] ?? [])
  const requests = saved.filter(({ url }) => !partners.includes(/^\w+:\/\/([^/:]*)/.exec(url)?.[1] ?? ''))
  const { events } = await tryOut([...requests.map(toSendAction), { do: 'wait', seconds: SETTLE }])
  const text = `# Architecture

This diagram was drawn from a run of the services, so it shows the traffic that really occurred. Solid arrows are calls,
and dotted arrows are messages.

\`\`\`mermaid
${buildArchitectureDiagram(events)}
\`\`\`
`
  return { 'ARCHITECTURE.md': text, '.gitignore': IGNORED }
}
