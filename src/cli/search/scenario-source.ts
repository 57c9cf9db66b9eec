import path from 'node:path'
import { DEFAULT_SCENARIO } from '../../checks/explore/scenario.ts'
import type { ScenarioFile, WrittenScenario } from '../../checks/scenario/scenario-file.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { readKubectl, readRequest } from '../input/run-inputs.ts'
import { requestsSchema } from './messages.ts'
import { SearchSandbox } from './sandbox.ts'
import { readScenario } from './scenario.ts'
import type { Target } from './target.ts'

/**
 * Returns the requests to send to the lab of a folder, and their source: --request, or else the scenario file, or else
 * the requests that its checks send.
 */
export async function resolveScenario(
  dir: string,
  name: ScenarioFile,
  { request: asked, kubectl }: { request?: string[]; kubectl?: string[] },
  { files, checks, lab }: Target,
  sandboxes: SearchSandbox[],
): Promise<{ written: WrittenScenario; source: string }> {
  const read = readScenario(
    dir,
    name,
    files,
    lab.services.map((service) => service.name),
  )
  const scenario: WrittenScenario = read ?? { ...DEFAULT_SCENARIO, written: [], setup: [] }
  if (scenario.kubectl && !lab.cluster)
    throw new UsageError(
      `${path.join(dir, name)} has kubectl commands, but the lab has no cluster. Add --cluster, or remove them.`,
    )
  if (kubectl)
    scenario.kubectl = kubectl.map((text) => readKubectl(text, lab)).map(({ args, at }) => ({ args, at: at ?? 0 }))
  if (asked)
    return {
      written: { ...scenario, written: asked.map((text) => readRequest(text, `--request "${text}"`)) },
      source: 'of --request',
    }
  if (scenario.written.length > 0) return { written: scenario, source: `of ${name}` }
  if (Object.keys(checks).length === 0) {
    throw new UsageError(
      `no requests for the lab of ${dir}: give --request "GET http://SERVICE:PORT/PATH", write ${path.join(dir, name)}, or checks (docs/projects/EXPLORE.md)`,
    )
  }
  const sandbox = new SearchSandbox()
  sandboxes.push(sandbox)
  const requests = await sandbox.call({ kind: 'requests', project: { files, lab }, checks }, requestsSchema)
  sandbox.dispose()
  return {
    written: { ...scenario, written: requests.map((request) => ({ request, at: null })) },
    source: "of the folder's checks",
  }
}
