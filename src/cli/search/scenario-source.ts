import path from 'node:path'
import { DEFAULT_SCENARIO, withHeaders, type PlainRequest } from '../../checks/scenario/scenario.ts'
import type { ScenarioFile, WrittenScenario } from '../../checks/scenario/scenario-file.ts'
import { withSetUp } from '../../checks/scenario/set-up.ts'
import { parseHeader } from '../../checks/scenario/written-request.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { readKubectl, readRequest } from '../input/run-inputs.ts'
import { requestsSchema } from './messages.ts'
import { SearchSandbox } from './sandbox.ts'
import { readScenario } from './scenario.ts'
import type { Target } from './target.ts'

export const OF_CHECKS = "of the folder's checks"

/** The options that `swarm` and `explore` share. */
export interface ScenarioOptions {
  request?: string[]
  kubectl?: string[]
  header?: string[]
  before?: string[]
  setup?: string[]
  cluster?: boolean
}

/**
 * Returns the requests to send to the lab of a folder, and their source: --request, or else the scenario file, or else
 * the requests that its checks send. Without any, the source is null. `target` has the file's set-up steps in its lab.
 */
export async function resolveScenario(
  dir: string,
  name: ScenarioFile,
  options: ScenarioOptions,
  given: Target,
  sandboxes: SearchSandbox[],
): Promise<{ written: WrittenScenario; source: string | null; target: Target }> {
  const { files, checks } = given
  const services = given.lab.services.map((service) => service.name)
  const read = readScenario(dir, name, files, services, (options.header ?? []).map(readHeader))
  const scenario: WrittenScenario = read ?? {
    ...DEFAULT_SCENARIO,
    general: name === 'swarm.yaml',
    written: [],
    setup: [],
    before: [],
  }
  if (options.header) scenario.headers ??= options.header.map(readHeader)
  for (const text of options.setup ?? [])
    scenario.setup.push(withHeaders(readRequest(text, `--setup "${text}"`).request, scenario.headers ?? []))
  const problems: SourceProblem[] = []
  const lab = withSetUp(given.lab, scenario, files, path.join(dir, name), problems)
  if (problems.length > 0) throw new UsageError(`${path.join(dir, name)} cannot be used:`, problems)
  if (scenario.kubectl && !lab.cluster)
    throw new UsageError(
      `${path.join(dir, name)} has kubectl commands, but the lab has no cluster. Add --cluster, or remove them.`,
    )
  if (options.kubectl)
    scenario.kubectl = options.kubectl
      .map((text) => readKubectl(text, lab))
      .map(({ args, at }) => ({ args, at: at ?? 0 }))
  const target = { ...given, lab }
  const sending = (source: string, requests: { request: PlainRequest; at: number | null }[]) => {
    const written = requests.map(({ request, at }) => ({ request: withHeaders(request, scenario.headers ?? []), at }))
    return { written: { ...scenario, written }, source, target }
  }
  if (options.request)
    return sending(
      'of --request',
      options.request.map((text) => readRequest(text, `--request "${text}"`)),
    )
  if (scenario.written.length > 0) return sending(`of ${name}`, scenario.written)
  if (Object.keys(checks).length === 0) return { written: scenario, source: null, target }
  const sandbox = new SearchSandbox()
  sandboxes.push(sandbox)
  const requests = await sandbox.call({ kind: 'requests', project: { files, lab }, checks }, requestsSchema)
  sandbox.dispose()
  return sending(
    OF_CHECKS,
    requests.map((request) => ({ request, at: null })),
  )
}

/** All set-up steps of a search, which `faultline run` needs to replay one of its schedules. */
export const listSetUpSteps = ({ before = [] }: ScenarioOptions, written: WrittenScenario): string[] => [
  ...before,
  ...written.before.map(({ text }) => text),
]

export const noRequests = (dir: string, name: ScenarioFile): UsageError =>
  new UsageError(
    `no requests for the lab of ${dir}: pass --request "GET http://SERVICE:PORT/PATH", write ${path.join(dir, name)}, or add checks (docs/projects/EXPLORE.md)`,
  )

function readHeader(text: string) {
  try {
    return parseHeader(text, `--header "${text}"`)
  } catch (error) {
    throw new UsageError(getErrorMessage(error))
  }
}
