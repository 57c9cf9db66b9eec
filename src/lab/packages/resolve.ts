import { ResolutionCache, type Source } from './resolution-cache.ts'
import type { DeclaredPackages } from './declared-packages.ts'
import type { Distribution } from './demands.ts'
import type { Lock } from './lock.ts'
import type { Resolution } from './resolution.ts'
import { Resolver, type PackageSources } from './resolver.ts'

export type { Refusal, Source, PackageQuery } from './resolution-cache.ts'
export type { Distribution } from './demands.ts'
export type { Resolution, Substitution } from './resolution.ts'
export { satisfiesSpecifier } from './versions.ts'

/**
 * Determines the packages to install for a list of requirements. A pack has a fixed version. So have the sandbox's own
 * packages, unless there is a project's `lock`: then they are replaced by the versions that the list asks for, wherever
 * those can run.
 */
export async function resolve<T extends Distribution>(
  declared: DeclaredPackages,
  inSandbox: (name: string) => Distribution | undefined,
  source: Source<T>,
  lock?: Lock,
): Promise<Resolution<T>> {
  const supply: PackageSources<T> = { inSandbox, answers: new ResolutionCache(source) }
  const fixed = () => new Resolver(declared, supply, null).run()
  if (lock === undefined) return fixed()
  const kept = lock.keptFor(declared)
  const resolution = await new Resolver(declared, supply, kept).run()
  // Half of a project's versions with half of the sandbox's would rarely work together.
  if (resolution.pending.length > 0) return { ...(await fixed()), pending: resolution.pending }
  lock.keep(declared, kept)
  return resolution
}
