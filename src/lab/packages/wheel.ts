import { strFromU8, unzipSync, zipSync, type Zippable } from 'fflate'
import { readMetadata } from './metadata.ts'
import type { Distribution } from './resolve.ts'

/** Compiled files, and files needed only to build them. */
const FOREIGN = /\.(so|pyd|dll|dylib|exe|pyx|pxd|c|cc|cpp|h|hpp|pyi)$/
/**
 * Files that a wheel installs outside site-packages. Only Python's own are kept. Source:
 * https://packaging.python.org/en/latest/specifications/binary-distribution-format/
 */
const DATA = /^[^/]+\.data\/(purelib|platlib)\//
const METADATA = /^[^/]+\.dist-info\/METADATA$/
/** fflate writes local time. A fixed time makes equal wheels give equal archives. */
const MTIME = new Date(1980, 0, 1)

/** Returns the files that pip would install from a wheel into site-packages, without compiled ones. */
export function extractWheelFiles(wheel: Uint8Array): Map<string, Uint8Array> {
  const entries = Object.entries(unzipSync(wheel, { filter: ({ name }) => !name.endsWith('/') && !FOREIGN.test(name) }))
  return new Map(
    entries
      .map(([name, bytes]) => [name.replace(DATA, ''), bytes] as const)
      .filter(([name]) => !/^[^/]+\.data\//.test(name)),
  )
}

/** Packs installed files into an archive for Lab.packages. */
export function zipInstalledFiles(files: Iterable<readonly [string, Uint8Array]>): Uint8Array {
  const entries = [...files].map(([name, bytes]): [string, Zippable[string]] => [
    name,
    [bytes, { level: 0, mtime: MTIME }],
  ])
  return zipSync(Object.fromEntries(entries), { level: 0 })
}

/** Reads the metadata from an archive of installed files. */
export const readArchiveMetadata = (archive: Uint8Array): Distribution =>
  readInstalledMetadata(new Map(Object.entries(unzipSync(archive, { filter: ({ name }) => METADATA.test(name) }))))

/** The top-level modules in an archive of installed files. */
export function listArchiveModules(archive: Uint8Array): string[] {
  const names = new Set<string>()
  unzipSync(archive, { filter: ({ name }) => !names.add(name.split('/')[0]!.replace(/\.py$/, '')) })
  return [...names].filter((name) => /^\w+$/.test(name))
}

export const readInstalledMetadata = (files: ReadonlyMap<string, Uint8Array>): Distribution =>
  readMetadata(metadataText(files))

/** The text of the METADATA file among installed files; '' if there is none. */
export const metadataText = (files: ReadonlyMap<string, Uint8Array>): string =>
  strFromU8([...files].find(([name]) => METADATA.test(name))?.[1] ?? new Uint8Array())
