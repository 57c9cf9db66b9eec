import { getCopyRules, listMountRules } from '../../contract/container.ts'
import type { Finding } from '../../contract/doctor.ts'
import type { Files } from '../../contract/files.ts'
import { hasProgram, type Lab, type LabService, type SourceProblem } from '../../contract/lab.ts'
import type { Build } from '../dockerfile/image.ts'
import { readPartialLab } from '../read-lab.ts'
import { unreachableProjectFindings } from './unreachable-project.ts'
import { lackingAwsFindings } from './aws-services.ts'
import { clusterFindings } from './cluster.ts'
import { ignoredSettings } from './ignored-settings.ts'
import { imageFindings, type DoctorContext } from './image.ts'
import { packagesInImage } from './image-packages.ts'
import { explainMissingModules, type ExplainModule } from './missing-modules.ts'
import { packageFindings, type ServicePackages } from './packages.ts'
import { listPythonPrograms, workerFindings } from './programs.ts'
import { mergeDuplicateFindings } from './duplicate-findings.ts'
import { listPythonLines } from './sources.ts'
import { mapCopiedPythonFiles, startImports } from './start-imports.ts'
import { describeSubstitutes } from './substitutes.ts'
import { unsupportedCalls } from './unsupported-calls.ts'

/** Returns the packages of each service of a lab; null for a service without any. */
export type ResolvePackages = (lab: Lab) => Promise<readonly (ServicePackages | null)[]>

export interface Examination {
  findings: Finding[]
  /** Sentences about what a lab always replaces. */
  substitutes: string[]
  /** The services that could be read without a problem; null if there are none. */
  runnable: Lab | null
  /** The names of the other services. */
  refused: string[]
  /** By the names of the services. */
  explainModule: Map<string, ExplainModule>
}

/**
 * Finds what will not run in a project, or will differ, without running it. Unlike `readLab`, it goes on to the
 * packages and the code when the Compose file has problems.
 */
export async function examineProject(
  files: Files,
  resolvePackages: ResolvePackages,
  around?: DoctorContext,
): Promise<Examination> {
  const { lab, problems, builds, fatalNotes } = readPartialLab(files)
  const blockers = problems.map(findingOf)
  if (lab === null)
    return { findings: blockers, substitutes: [], runnable: null, refused: [], explainModule: new Map() }
  const hasProblem = ({ name }: LabService, key = ''): boolean =>
    problems.some((problem) => `${problem.key}.`.startsWith(`services.${name}.${key}`))
  // An image that a lab cannot run has none of the project's code.
  const own = lab.services.filter((service) => hasProgram(service) && !hasProblem(service, 'image.'))
  const packages = await resolvePackages({ ...lab, services: own })
  const lines = listPythonLines(own, files)
  const findings = [
    ...blockers,
    ...own.flatMap((service, i) =>
      packages[i] ? serviceFindings(service, packages[i], builds?.get(service.name), files, around) : [],
    ),
    ...own.flatMap(workerFindings),
    ...unreachableProjectFindings(lab, files),
    ...(lab.notes ?? []).flatMap((note) =>
      noteToFindings(note, lab).map((one): Finding => (fatalNotes?.has(note) ? { ...one, kind: 'blocker' } : one)),
    ),
    ...clusterFindings(files, lab, problems.length === 0),
    ...ignoredSettings({ ...lab, services: own }, files),
    ...unsupportedCalls(lines),
    ...lackingAwsFindings(lines, files),
  ]
  const refused = lab.services.filter((service) => hasProblem(service)).map(({ name }) => name)
  return {
    findings: mergeDuplicateFindings(
      findings,
      lab.services.map(({ name }) => name),
    ),
    substitutes: describeSubstitutes(lab, packages, files),
    runnable: without(refused, lab),
    refused,
    explainModule: new Map(
      own.flatMap((service, i) => {
        const [its, build] = [packages[i], builds?.get(service.name)]
        if (!its) return []
        const inImage = build && around ? packagesInImage(service, build, its, around.sandbox, files) : null
        return [[service.name, explainMissingModules(its, inImage)] as const]
      }),
    ),
  }
}

function serviceFindings(
  service: LabService,
  packages: ServicePackages,
  build: Build | undefined,
  files: Files,
  around: DoctorContext | undefined,
): Finding[] {
  const { own } = packages.declared
  const copies = [...own.flatMap((one) => one.copies), ...getCopyRules(service), ...listMountRules(service.volumes)]
  // A script may go on after an earlier program has failed.
  const imports = startImports(
    listPythonPrograms(service).slice(-1),
    mapCopiedPythonFiles(copies, Object.keys(files)),
    own,
    files,
  )
  return [
    ...(build && around ? imageFindings({ service, build, packages, imports }, files, around) : []),
    ...packageFindings(packages, listPythonLines([service], files), imports),
  ]
}

const findingOf = ({ file, line, message, help }: SourceProblem): Finding => ({
  kind: 'blocker',
  file,
  line,
  message: endSentence(message),
  wayOut: help,
})

export const endSentence = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`)

/** Converts a lab's note, which may begin with FILE:LINE. */
export function noteToFindings(note: string, { discoveryNotes = [] }: Lab): Finding[] {
  if (discoveryNotes.includes(note)) return []
  const [, file, line, message = note] = /^(\S*(?:\.\w+|Dockerfile))(?::(\d+))?: ([^]*)/.exec(note) ?? []
  const place = { ...(file === undefined ? {} : { file }), ...(line === undefined ? {} : { line: Number(line) }) }
  return [{ kind: 'difference', ...place, message: endSentence(message), wayOut: '' }]
}

function without(refused: readonly string[], lab: Lab): Lab | null {
  const kept = lab.services.filter(({ name }) => !refused.includes(name))
  const isKept = ({ service }: { service: string }): boolean => kept.some(({ name }) => name === service)
  const services = kept.map((service) => ({ ...service, dependsOn: service.dependsOn.filter(isKept) }))
  return services.length === 0 ? null : { ...lab, services }
}
