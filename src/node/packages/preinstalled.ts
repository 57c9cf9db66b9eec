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

/**
 * Returns the packages that every service has, by name. Their requirements matter if a project asks for one of them
 * with an extra.
 */
export async function preinstalledPackages(): Promise<ReadonlyMap<string, Distribution>> {
  const { packages } = JSON.parse(await readFile(path.join(IMAGE, 'manifest.json'), 'utf8')) as ImageManifest
  let described: ReadonlyMap<string, Distribution> | null = null
  const own = packages.map(({ name, version }) => ({
    name,
    version,
    get requires() {
      return (described ??= describe()).get(name)?.requires ?? []
    },
  }))
  return new Map([...own, ...STAND_INS].map((one) => [one.name, one]))
}

function describe(): ReadonlyMap<string, Distribution> {
  const texts = ['site.zip', ...LAZY_ARCHIVES].flatMap((name) =>
    Object.values(unzipSync(readFileSync(path.join(IMAGE, name)), { filter: (file) => METADATA.test(file.name) })),
  )
  return new Map(
    texts.map((text) => readMetadata(strFromU8(text))).map((distribution) => [distribution.name, distribution]),
  )
}
