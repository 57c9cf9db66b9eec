import { parseDocument } from 'yaml'
import type { Files } from '../../../../contract/files.ts'
import type { Lab, SourceProblem } from '../../../../contract/lab.ts'
import type { Scenario } from '../../../../contract/swarm.ts'
import { parseScenario, quoteRequests } from '../../../../checks/scenario/scenario-file.ts'
import { withSetUp } from '../../../../checks/scenario/set-up.ts'
import { parseHeader } from '../../../../checks/scenario/written-request.ts'
import { isRecord } from '../../../../lib/is-record.ts'
import type { SetUp } from '../stores/state.ts'

const NAME = 'swarm.yaml'

/** Reads a project's swarm.yaml as `faultline swarm` does. The lab that it returns has the file's set-up steps. */
export function readSwarmFile(
  text: string,
  { files, lab }: { files: Files; lab: Lab },
): { scenario: Scenario | null; lab: Lab; problems: SourceProblem[] } {
  const problems: SourceProblem[] = []
  const services = lab.services.map(({ name }) => name)
  const scenario = parseScenario(NAME, text, services, NAME, problems)
  const prepared = scenario ? withSetUp(lab, scenario, files, NAME, problems) : lab
  return { scenario: problems.length > 0 ? null : scenario, lab: prepared, problems }
}

function documentOf(text: string) {
  const document = parseDocument(quoteRequests(text))
  const [error] = document.errors
  if (error || !isRecord(document.toJS() ?? {}))
    throw new Error(`Correct ${NAME}:${error?.linePos?.[0].line ?? 1} first.`)
  return document
}

export function parseSwarmSetUp(text: string): SetUp {
  const { before, setup, headers } = (documentOf(text).toJS() ?? {}) as Record<string, unknown>
  const lines = Object.entries(isRecord(headers) ? headers : {}).map(([name, value]) => `${name}: ${String(value)}`)
  const textOf = (list: unknown): string => (Array.isArray(list) ? list.join('\n') : '')
  return { before: textOf(before), setup: textOf(setup), headers: lines.join('\n') }
}

/** The file with this set-up. Its other keys and its comments stay. Null if nothing is left of it. */
export function writeSwarmSetUp(text: string, { before, setup, headers }: SetUp): string | null {
  const linesOf = (all: string): string[] => all.split('\n').flatMap((line) => line.trim() || [])
  const values = {
    before: linesOf(before),
    setup: linesOf(setup),
    headers: Object.fromEntries(linesOf(headers).map((line) => parseHeader(line, `"${line}"`))),
  }
  const document = documentOf(text)
  for (const [key, value] of Object.entries(values)) {
    if (Object.keys(value).length > 0) document.set(key, document.createNode(value))
    else if (document.has(key)) document.delete(key)
  }
  const written = document.toString({ lineWidth: 0 })
  return /^(\{\}|null)\s*$/.test(written) ? null : written
}
