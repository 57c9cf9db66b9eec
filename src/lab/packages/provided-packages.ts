import { getCopyRules, HOME } from '../../contract/container.ts'
import { servicesAndImages, type Lab, type Packages, type Pins } from '../../contract/lab.ts'
import { USE_SANDBOX, type DeclaredPackages } from './declared-packages.ts'
import { listOlderVersions, detectSetuptools } from './older-versions.ts'
import type { Distribution, Resolution } from './resolve.ts'
import { metadataOfProject, NO_VERSION } from './own-project.ts'
import { metadataOfPacks } from './packs.ts'
import { listSubstitutedPackages, buildPackageNotes } from './package-notes.ts'

/** The packages that a list adds to the sandbox's, those of which it needs earlier versions, and notes for the user. */
export interface ProvidedPackages {
  packages: Packages
  older: string[]
  pins: Pins | undefined
  notes: string[]
  own: DeclaredPackages['own']
  resolution: Resolution<Distribution>
}

/** `key`: the package's name in Lab.packages. */
type Keyed = Distribution & { key: string }

export const buildProvidedPackages = (
  declared: DeclaredPackages,
  resolution: Resolution<Keyed>,
  packages: Packages,
): ProvidedPackages => ({
  packages: Object.assign(
    { ...packages, ...metadataOfPacks(resolution.needed) },
    ...declared.own.map(({ project, hasMetadata }) => (hasMetadata ? metadataOfProject(project) : {})),
  ),
  older: [
    ...listOlderVersions(resolution),
    ...detectSetuptools(declared, resolution),
    ...(resolution.bcrypt ? [`bcrypt==${resolution.bcrypt}`] : []),
  ],
  pins: pinsOf(declared, resolution),
  notes: [...buildPackageNotes(declared, resolution), ...declared.own.flatMap(versionNote)],
  own: declared.own,
  resolution,
})

const versionNote = ({ lacksVersion, project: { file, name } }: DeclaredPackages['own'][number]): string[] =>
  lacksVersion
    ? [
        `${file}: only a build can tell the version of ${name}, so it is ${NO_VERSION} in a lab. If that matters, write the version in this file`,
      ]
    : []

/** Returns undefined if the service's versions are the sandbox's, or are fixed. */
function pinsOf(declared: DeclaredPackages, resolution: Resolution<Keyed>): Pins | undefined {
  const { replacing, needed, others, packages } = resolution
  if (replacing.length === 0 && others.every(({ reason }) => reason === '')) return undefined
  const replaced = replacing.map(({ name, version }) => {
    const file = (declared.asked.find((one) => one.name === name) ?? declared.asked[0]!).place.file
    const hint = `${name} ${version} runs here on Python 3.14. If this error does not occur with the project's own Python, use the sandbox's version: add the line \`${USE_SANDBOX} ${name}\` to ${file}.`
    return [name, hint]
  })
  const substituted = listSubstitutedPackages(resolution)
    .filter(({ isHarmless }) => !isHarmless)
    .map(({ name, file, line, message, wayOut }) => [name, `${file}:${line}: ${message} ${wayOut}`])
  return {
    replacing: Object.fromEntries(replacing.map(({ name, key }) => [name, key])),
    needed: needed.filter((name) => !packages.some((one) => one.name === name)),
    hints: Object.fromEntries([...replaced, ...substituted]) as Pins['hints'],
  }
}

/** Returns a lab with the additional packages of each service, given in the order of `servicesAndImages`. */
export function addPackages(lab: Lab, provided: readonly (ProvidedPackages | null)[]): Lab {
  const packages: Packages = Object.assign({}, ...provided.map((one) => one?.packages))
  const notes = [...new Set([...(lab.notes ?? []), ...provided.flatMap((one) => one?.notes ?? [])])]
  const all = servicesAndImages(lab).map((service, i) => {
    const own = Object.keys(provided[i]?.packages ?? {})
    const older = [...(service.older ?? []), ...(provided[i]?.older ?? [])]
    const installed = provided[i]?.own ?? []
    // A program finds the modules in its working directory anyway, unless it is a file in another folder.
    const isFound = (path: string): boolean =>
      path === (service.cwd ?? HOME) && !service.programs && !service.command.some((word) => /\/.*\.py$/.test(word))
    const roots = installed.flatMap(({ path, project }) =>
      path === null || (project.root === '' && isFound(path)) ? [] : path,
    )
    const paths = [service.environment['PYTHONPATH'] ?? '', ...roots].filter((path) => path !== '')
    const code = installed.flatMap(({ copies }) => copies)
    return {
      ...service,
      ...(code.length > 0 ? { copies: [...code, ...getCopyRules(service)] } : {}),
      ...(roots.length > 0
        ? { environment: { ...service.environment, PYTHONPATH: [...new Set(paths)].join(':') } }
        : {}),
      ...(own.length > 0 ? { packages: own } : {}),
      ...(older.length > 0 ? { older } : {}),
      ...(provided[i]?.pins ? { pins: provided[i].pins } : {}),
    }
  })
  return {
    ...lab,
    services: all.slice(0, lab.services.length),
    ...(lab.cluster ? { cluster: { ...lab.cluster, images: all.slice(lab.services.length) } } : {}),
    ...(notes.length > 0 ? { notes } : {}),
    ...(Object.keys(packages).length > 0 ? { packages } : {}),
  }
}
