import type { Finding } from '../../contract/doctor.ts'
import type { Files } from '../../contract/files.ts'
import { hasProgram, type Lab, type LabService, type SourceProblem } from '../../contract/lab.ts'
import { readPartialLab } from '../read-lab.ts'
import { clusterFindings } from './cluster.ts'
import { packageFindings, type ServicePackages } from './packages.ts'
import { linesOf } from './sources.ts'
import { unsupportedCalls } from './unsupported-calls.ts'

/** Returns the packages of each service of a lab; null for a service without any. */
export type ResolvePackages = (lab: Lab) => Promise<readonly (ServicePackages | null)[]>

export interface Examination {
  findings: Finding[]
  /** The services that could be read without a problem; null if there are none. */
  runnable: Lab | null
  /** The names of the other services. */
  refused: string[]
}

/**
 * Finds what will not run in a project, or will differ, without running it. Unlike `readLab`, it goes on to the
 * packages and the code when the Compose file has problems.
 */
export async function examine(files: Files, resolvePackages: ResolvePackages): Promise<Examination> {
  const { lab, problems } = readPartialLab(files)
  const blockers = problems.map(findingOf)
  if (lab === null) return { findings: blockers, runnable: null, refused: [] }
  const hasProblem = ({ name }: LabService, key = ''): boolean =>
    problems.some((problem) => `${problem.key}.`.startsWith(`services.${name}.${key}`))
  // An image that a lab cannot run has none of the project's code.
  const own = lab.services.filter((service) => hasProgram(service) && !hasProblem(service, 'image.'))
  const packages = await resolvePackages({ ...lab, services: own })
  const findings = [
    ...blockers,
    ...own.flatMap((service, i) => (packages[i] ? packageFindings(packages[i], linesOf([service], files)) : [])),
    ...(lab.notes ?? []).flatMap((note) => differenceIn(note, lab)),
    ...clusterFindings(files, lab, problems.length === 0),
    ...unsupportedCalls(linesOf(own, files)),
  ]
  const refused = lab.services.filter((service) => hasProblem(service)).map(({ name }) => name)
  return { findings: distinct(findings), runnable: without(refused, lab), refused }
}

const findingOf = ({ file, line, message, help }: SourceProblem): Finding => ({
  kind: 'blocker',
  file,
  line,
  message: sentence(message),
  wayOut: help,
})

export const sentence = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`)

/** Converts a lab's note, which may begin with FILE:LINE. */
export function differenceIn(note: string, { discoveryNotes = [] }: Lab): Finding[] {
  if (discoveryNotes.includes(note)) return []
  const [, file, line, message = note] = /^(\S*(?:\.\w+|Dockerfile))(?::(\d+))?: ([^]*)/.exec(note) ?? []
  const place = { ...(file === undefined ? {} : { file }), ...(line === undefined ? {} : { line: Number(line) }) }
  return [{ kind: 'difference', ...place, message: sentence(message), wayOut: '' }]
}

/** Services that share their files would repeat each other's findings. */
export const distinct = (findings: readonly Finding[]): Finding[] => [
  ...new Map(findings.map((finding) => [JSON.stringify(finding), finding])).values(),
]

function without(refused: readonly string[], lab: Lab): Lab | null {
  const kept = lab.services.filter(({ name }) => !refused.includes(name))
  const isKept = ({ service }: { service: string }): boolean => kept.some(({ name }) => name === service)
  const services = kept.map((service) => ({ ...service, dependsOn: service.dependsOn.filter(isKept) }))
  return services.length === 0 ? null : { ...lab, services }
}
