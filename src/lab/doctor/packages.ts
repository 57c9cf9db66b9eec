import type { Finding } from '../../contract/doctor.ts'
import type { DeclaredPackages } from '../packages/declared-packages.ts'
import type { RequirementOrigin } from '../packages/demands.ts'
import { NOT_INSTALLED, listSubstitutedPackages } from '../packages/package-notes.ts'
import type { Distribution, Resolution } from '../packages/resolve.ts'
import { cryptographyFindings } from './cryptography.ts'
import { listPackageModules, getTopLevelModule } from './module-names.ts'
import type { StartImports } from './start-imports.ts'
import { parseImportedModules, type SourceLine } from './sources.ts'

export interface ServicePackages {
  declared: DeclaredPackages
  resolution: Resolution<Distribution>
  /** The top-level modules of the packages that were fetched. */
  modules?: readonly string[]
}

export const OF_THE_LAB = 'This is a limit of the lab, so the project may still run with Docker.'

/** [P35] A requirement that pip cannot meet on any machine. */
const unpublishedPackage = ({ requirement: { name, specifier }, place }: RequirementOrigin, why: string): Finding => ({
  kind: 'blocker',
  ...place,
  message: `${why}. Docker cannot build the image either, unless it finds ${name}${specifier} on another index.`,
  wayOut: 'Correct the name or the version.',
})

/** A missing package blocks a service that imports it as it starts. Otherwise it may never be needed. */
function lackingPackage(
  { requirement: { name }, place, by, reason, instead, isTemporary }: Resolution<Distribution>['lacking'][number],
  imported: ReadonlyMap<string, SourceLine>,
  { foreign }: StartImports,
): Finding {
  const use = foreign.find(({ module }) => listPackageModules(name).includes(getTopLevelModule(module)))
  const later = listPackageModules(name).flatMap((module) => imported.get(module) ?? [])[0]
  const lack = `${name}${by === '' ? '' : `, which ${by} requires,`} ${reason}.`
  const wayOut = isTemporary
    ? 'Check that pip works on this computer and is online, then try again.'
    : `${instead || 'Replace it with a pure-Python package'}.`
  if (later && !use)
    return {
      kind: 'difference',
      ...place,
      message: `${lack} The import in ${later.file}:${later.line} fails if it runs.`,
      wayOut,
    }
  return use
    ? { kind: 'blocker', ...place, message: `${lack} ${use.file}:${use.line} imports it.`, wayOut }
    : {
        kind: 'difference',
        ...place,
        message: `${lack} Your own code does not import it, so this matters only if a library or a command needs it.`,
        wayOut,
      }
}

/** `lines`: the service's own code. */
export function packageFindings(
  { declared, resolution }: ServicePackages,
  lines: readonly SourceLine[],
  atStart: StartImports,
): Finding[] {
  const imported = new Map(
    lines
      .toReversed()
      .flatMap((line) => parseImportedModules(line).map((module) => [module.toLowerCase(), line] as const)),
  )
  // The page offers to install these. Until it has, nothing is known about other versions.
  const isWaiting = ({ reason }: { reason: string }): boolean => reason === NOT_INSTALLED
  const unpublished = resolution.others.filter(({ isUnpublished }) => isUnpublished)
  const substitutions = resolution.pending.some(isWaiting) ? [] : listSubstitutedPackages(resolution)
  return [
    ...declared.unread.map(({ place, message }): Finding => ({
      kind: 'difference',
      ...place,
      message: `${message}.`,
      wayOut: '',
    })),
    ...resolution.lacking
      .filter((one) => !isWaiting(one))
      .map((one) =>
        one.isUnpublished
          ? unpublishedPackage(one, `${one.requirement.name} ${one.reason}`)
          : lackingPackage(one, imported, atStart),
      ),
    ...unpublished.map((one) => unpublishedPackage(one, `${one.reason}, so ${one.version} runs here`)),
    ...cryptographyFindings(resolution, lines),
    ...substitutions
      .filter(
        ({ name, isHarmless }) => !isHarmless && !unpublished.some(({ requirement }) => requirement.name === name),
      )
      .map(({ file, line, message, wayOut }): Finding => ({ kind: 'difference', file, line, message, wayOut })),
  ]
}
