import { strToU8 } from 'fflate'
import type { Packages } from '../../contract/lab.ts'
import { PACKS, type Pack } from '../../contract/packs.ts'
import { zipInstalledFiles } from './wheel.ts'

/**
 * The packs among the `needed` packages of a service, as packages with nothing but their metadata. That tells the service's libraries
 * that they are installed (python/faultline/packages/packs.py). Their code is fetched at the first import.
 */
export const metadataOfPacks = (needed: readonly string[]): Packages =>
  Object.fromEntries(
    PACKS.filter(({ name }) => needed.includes(name)).map((pack) => [
      `${pack.name}-${pack.version}.metadata`,
      archiveOf(pack),
    ]),
  )

function archiveOf({ name, version, requires }: Pack): Uint8Array {
  const fields = [`Name: ${name}`, `Version: ${version}`, ...requires.map((one) => `Requires-Dist: ${one}`)]
  const folder = `${name.replaceAll('-', '_')}-${version}.dist-info`
  return zipInstalledFiles([[`${folder}/METADATA`, strToU8(`Metadata-Version: 2.1\n${fields.join('\n')}\n`)]])
}
