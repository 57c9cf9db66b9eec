import type { Files } from '../../contract/files.ts'
import { hasProgram, servicesAndImages, type Lab } from '../../contract/lab.ts'
import type { PackUse } from '../../contract/packs.ts'
import { addPackages, buildProvidedPackages, type ProvidedPackages } from '../../lab/packages/provided-packages.ts'
import { declaresNothing, type DeclaredPackages } from '../../lab/packages/declared-packages.ts'
import { readServiceRequirements } from '../../lab/packages/service-requirements.ts'
import { resolve, type Distribution, type Resolution, type Source } from '../../lab/packages/resolve.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { warnOnce } from '../warnings.ts'
import { PACKAGES } from '../sandbox/places.ts'
import { IndexSource } from './index-source.ts'
import { ProjectLock, type LockSource } from './lock.ts'
import { preinstalledPackages } from './preinstalled.ts'
import { PackageStore, type StoredPackage } from './store.ts'

let sandbox: Promise<ReadonlyMap<string, Distribution>> | null = null

/** Adds the packages that the services' files ask for to a lab. Only a project may replace the sandbox's versions. */
export async function withPackages(
  lockSource: LockSource,
  files: Files,
  lab: Lab,
  use: PackUse = 'lesson',
): Promise<Lab> {
  const declared = servicesAndImages(lab).map((service) =>
    hasProgram(service) ? readServiceRequirements(service, files) : null,
  )
  const provided = await providePackages(
    lockSource,
    declared.filter((one) => one !== null),
    use,
  )
  return addPackages(
    lab,
    declared.map((one) => (one && provided.get(one)) ?? null),
  )
}

/** Does the same for commands that do not show a lab's events. Prints the notes on stderr. */
export async function withPackagesOrWarn(
  lockSource: LockSource,
  files: Files,
  lab: Lab,
  use: PackUse = 'lesson',
): Promise<Lab> {
  const provided = await withPackages(lockSource, files, lab, use)
  for (const note of (provided.notes ?? []).slice(lab.notes?.length ?? 0)) warnOnce(escapeControlChars(note))
  return provided
}

/**
 * Returns the packages that each list adds to the sandbox's. Calls are sequential, because each one uses what the
 * previous one has locked.
 */
export function providePackages(
  lockSource: LockSource,
  lists: readonly DeclaredPackages[],
  use: PackUse,
): Promise<Map<DeclaredPackages, ProvidedPackages>> {
  if (lists.every(declaresNothing)) return Promise.resolve(new Map())
  const provided = last.then(() => provideNow(lockSource, lists, use))
  last = provided.catch(() => {})
  return provided
}

let last: Promise<unknown> = Promise.resolve()

async function provideNow(
  lockSource: LockSource,
  lists: readonly DeclaredPackages[],
  use: PackUse,
): Promise<Map<DeclaredPackages, ProvidedPackages>> {
  const provided = new Map<DeclaredPackages, ProvidedPackages>()
  const here = await (sandbox ??= preinstalledPackages())
  const lock = await ProjectLock.read(lockSource)
  const source =
    PACKAGES === null
      ? NO_SOURCE
      : new IndexSource(new PackageStore(PACKAGES), lock, (names) =>
          warnOnce(`Fetching Python packages: ${names.join(', ')}`),
        )
  const known = new Map<string, Resolution<StoredPackage>>()
  for (const list of lists) {
    const key = JSON.stringify([list.asked, [...list.constraints], [...list.fromSandbox]])
    const resolution =
      known.get(key) ?? (await resolve(list, (name) => here.get(name), source, use === 'project' ? lock : undefined))
    known.set(key, resolution)
    const own = buildProvidedPackages(
      list,
      resolution,
      Object.fromEntries(resolution.packages.map(({ key: name, archive }) => [name, archive])),
    )
    provided.set(list, own)
  }
  // Only now, so that one service's earlier version does not become another's.
  for (const { packages } of known.values()) for (const one of packages) lock.add(one)
  const problem = await lock.save()
  if (problem !== null) warnOnce(escapeControlChars(problem))
  return provided
}

/** Used if the command must not write anything. */
const NO_SOURCE: Source<StoredPackage> = {
  find: async (wanted) =>
    new Map(
      wanted.map(({ name }) => [
        name,
        {
          reason:
            'is not available: faultline-host only has its bundled packages. To download others, use `npx faultline host`',
          isTemporary: true,
        },
      ]),
    ),
}
