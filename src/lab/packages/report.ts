import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import type { ListedPackage, PackageProblem, PackageReport } from '../../contract/packages.ts'
import { NOT_INSTALLED, listRequirementProblems } from './package-notes.ts'
import type { Distribution, Resolution } from './resolve.ts'
import { indexBuiltInPackages, resolveServices, type ResolvedService, type Site } from './site.ts'

const NO_INDEX =
  'cannot be installed, because this site has no package index. Download the project and run `npx faultline run`, ' +
  'which fetches its packages with pip'

/** Says what each service of a project asks for, and what is missing. `index`: the host of the site's index. */
export async function buildPackageReport(
  files: Files,
  lab: Lab,
  site: Site,
  index: string | null,
): Promise<PackageReport> {
  const reason = index === null ? NO_INDEX : NOT_INSTALLED
  const resolved = await resolveServices(files, lab, site, 'project', async () => ({ reason, isTemporary: true }))
  const services = resolved.filter((service) => service !== null)
  const builtIn = indexBuiltInPackages(site)
  const missing = services.flatMap(({ resolution }) =>
    unmetIn(resolution).filter((one) => one.reason === NOT_INSTALLED),
  )
  return {
    index,
    // A workload and its image often have the same name.
    services: services
      .filter(({ name }, i) => services.findIndex((other) => other.name === name) === i)
      .map((service) => ({ name: service.name, packages: listedBy(service, builtIn) })),
    missing: [...new Set(missing.map(({ requirement }) => requirement.name))],
    problems: collectPackageProblems(services),
  }
}

/** The packages that a service lacks, and the versions that it waits for. */
const unmetIn = ({ lacking, pending }: Resolution<Distribution>): Resolution<Distribution>['lacking'] => [
  ...lacking,
  ...pending
    .filter(({ requirement }) => !lacking.some((one) => one.requirement.name === requirement.name))
    .map((one) => ({ ...one, instead: "Meanwhile, the sandbox's versions run" })),
]

/** The problems that installing would not solve. Services that share a list report each one once. */
export function collectPackageProblems(services: readonly ResolvedService[]): PackageProblem[] {
  const all = services.flatMap(({ declared, resolution }) =>
    listRequirementProblems(declared, {
      lacking: unmetIn(resolution).filter(({ reason }) => reason !== NOT_INSTALLED),
    }),
  )
  return [...new Map(all.map((problem) => [JSON.stringify(problem), problem])).values()]
}

function listedBy(
  { declared, resolution }: ResolvedService,
  builtIn: ReadonlyMap<string, Distribution>,
): ListedPackage[] {
  return [...new Set(declared.asked.map(({ name }) => name))].map((name) => {
    const lack = unmetIn(resolution).find(({ requirement }) => requirement.name === name)
    if (lack) return { name, version: '', state: lack.reason === NOT_INSTALLED ? 'not installed' : 'unavailable' }
    const installed = resolution.packages.find((one) => one.name === name)
    if (installed) return { name, version: installed.version, state: 'installed' }
    const own = builtIn.get(name)
    return own ? { name, version: own.version, state: 'built in' } : { name, version: '', state: 'skipped' }
  })
}
