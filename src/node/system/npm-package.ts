import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { askNpm } from '../bootstrap/packages.mjs'
import { CACHE } from './paths.ts'

/**
 * An npm package from which a few finished files are used. It is fetched separately, because installing it would add
 * dependencies that these files already contain.
 */
interface NpmPackage {
  /** The name and version: "redoc@2.5.4" */
  name: string
  /** The hash that `npm view NAME dist.integrity` prints. */
  integrity: string
}

/** Where a package's archive is kept, under the name that `npm pack` gives it. */
export const npmArchivePath = ({ name }: NpmPackage): string =>
  path.join(CACHE, 'npm', `${name.replace(/^@/, '').replaceAll(/[/@]/g, '-')}.tgz`)

/** Returns the tar archive of a package that has been fetched. */
export const readNpmArchive = (one: NpmPackage): Buffer =>
  gunzipSync(verified(one, fs.readFileSync(npmArchivePath(one))))

/** Returns a function that reads a file of a package that has been fetched, such as "package/LICENSE". */
export function readNpmPackage(one: NpmPackage): (file: string) => Buffer {
  const tar = readNpmArchive(one)
  return (file) => {
    const found = readTarFile(tar, file)
    if (found === null) throw new Error(`${one.name} has no ${file}.`)
    return found
  }
}

/** Fetches those that are not here yet. Uses npm, which knows the user's registry and proxy. */
export async function fetchNpmPackages(packages: readonly NpmPackage[]): Promise<void> {
  const missing = packages.filter((one) => !isHere(one))
  if (missing.length === 0) return
  const names = missing.map(({ name }) => name)
  const folder = path.join(CACHE, 'npm')
  fs.mkdirSync(folder, { recursive: true })
  const { code, errors } = await askNpm(['pack', ...names, '--loglevel=error'], folder)
  if (code !== 0)
    throw new Error(
      `npm could not fetch ${names.join(', ')}.\n${errors.trim()}\nCheck the network; behind a proxy set HTTPS_PROXY or \`npm config set proxy\`. Then run the same command again.`,
    )
  for (const one of missing) verified(one, fs.readFileSync(npmArchivePath(one)))
}

const integrityOf = (bytes: Buffer): string => `sha512-${createHash('sha512').update(bytes).digest('base64')}`

const isHere = (one: NpmPackage): boolean =>
  fs.existsSync(npmArchivePath(one)) && integrityOf(fs.readFileSync(npmArchivePath(one))) === one.integrity

function verified({ name, integrity }: NpmPackage, bytes: Buffer): Buffer {
  const found = integrityOf(bytes)
  if (found !== integrity)
    throw new Error(`${name} does not match its expected checksum: ${found} instead of ${integrity}.`)
  return bytes
}

const BLOCK = 512
const textAt = (tar: Buffer, at: number, length: number): string =>
  tar
    .subarray(at, at + length)
    .toString('utf8')
    .replace(/\0.*$/s, '')

/** Reads a file from a tar archive (ustar); null if it is missing. */
export const readTarFile = (tar: Buffer, name: string): Buffer | null =>
  listTarEntries(tar).find(([found]) => found === name)?.[1] ?? null

/**
 * Lists the files of a tar archive; a folder has no content (null). Each file has a header of 512 bytes, then its
 * content in blocks of 512.
 */
export function listTarEntries(tar: Buffer): [name: string, content: Buffer | null][] {
  const found: [string, Buffer | null][] = []
  for (let at = 0; at + BLOCK <= tar.length;) {
    const size = Number.parseInt(textAt(tar, at + 124, 12).trim() || '0', 8),
      name = textAt(tar, at, 100),
      folder = textAt(tar, at + 345, 155)
    if (name !== '')
      found.push([
        folder ? `${folder}/${name}` : name,
        textAt(tar, at + 156, 1) === '5' ? null : tar.subarray(at + BLOCK, at + BLOCK + size),
      ])
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK
  }
  return found
}
