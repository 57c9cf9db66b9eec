import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { STAND_INS } from '../../lab/packages/alternatives.ts'
import { readMetadata } from '../../lab/packages/metadata.ts'
import type { Distribution } from '../../lab/packages/resolve.ts'
import { LAZY_ARCHIVES, type ImageManifest } from '../../process/image.ts'
import { IMAGE } from '../sandbox/places.ts'

const METADATA = /\.dist-info\/METADATA$/

interface Contents {
  packages: readonly { name: string; version: string }[]
  /** The paths of the archives that have their metadata. */
  archives: readonly string[]
}

let coming: Contents | undefined

/** Lets this process describe a sandbox that is still being made, from the wheels that it is made of. */
export function expectPreinstalled(contents: Contents | undefined): void {
  coming = contents
}

async function contentsOfImage(): Promise<Contents> {
  const { packages } = JSON.parse(await readFile(path.join(IMAGE, 'manifest.json'), 'utf8')) as ImageManifest
  return { packages, archives: ['site.zip', ...LAZY_ARCHIVES].map((name) => path.join(IMAGE, name)) }
}

/**
 * Returns the packages that every service has, by name. Their requirements matter if a project asks for one of them
 * with an extra.
 */
export async function preinstalledPackages(): Promise<ReadonlyMap<string, Distribution>> {
  const { packages, archives } = coming ?? (await contentsOfImage())
  let described: ReadonlyMap<string, Distribution> | null = null
  const own = packages.map(({ name, version }) => ({
    name,
    version,
    get requires() {
      return (described ??= describe(archives)).get(name)?.requires ?? []
    },
  }))
  return new Map([...own, ...STAND_INS].map((one) => [one.name, one]))
}

function describe(archives: readonly string[]): ReadonlyMap<string, Distribution> {
  const texts = archives.flatMap((archive) =>
    Object.values(unzipSync(readFileSync(archive), { filter: (file) => METADATA.test(file.name) })),
  )
  return new Map(
    texts.map((text) => readMetadata(strFromU8(text))).map((distribution) => [distribution.name, distribution]),
  )
}
