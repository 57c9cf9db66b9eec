import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { npm } from '../bootstrap/packages.mjs'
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

/** Fetches the package, and returns its tar archive. */
export const fetchNpmArchive = (one: NpmPackage): Buffer => gunzipSync(verified(one, download(one)))

/** Fetches the package. Returns a function that reads one of its files, such as "package/LICENSE". */
export function fetchNpmPackage(one: NpmPackage): (file: string) => Buffer {
  const tar = fetchNpmArchive(one)
  return (file) => {
    const found = fileIn(tar, file)
    if (found === null) throw new Error(`${one.name} has no ${file}.`)
    return found
  }
}

/** Uses npm, which knows the user's registry and proxy. */
function download({ name }: NpmPackage): Buffer {
  const folder = fs.mkdtempSync(path.join(CACHE, 'npm-'))
  try {
    const [command, args, options] = npm(['pack', name, '--pack-destination', folder, '--loglevel=error'])
    const { status, stderr } = spawnSync(command, args, { ...options, encoding: 'utf8', cwd: folder })
    if (status !== 0)
      throw new Error(
        `${name} could not be fetched.\n  ${stderr.trim().split('\n').at(-1)}\nCheck the network; behind a proxy set HTTPS_PROXY or \`npm config set proxy\`. Then run the same command again.`,
      )
    // What npm prints differs between its versions, but the folder has only this file.
    return fs.readFileSync(path.join(folder, fs.readdirSync(folder)[0]!))
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

function verified({ name, integrity }: NpmPackage, bytes: Buffer): Buffer {
  const found = `sha512-${createHash('sha512').update(bytes).digest('base64')}`
  if (found !== integrity)
    throw new Error(`${name} is not the package that this project was written with: ${found} instead of ${integrity}.`)
  return bytes
}

const BLOCK = 512
const textAt = (tar: Buffer, at: number, length: number): string =>
  tar
    .subarray(at, at + length)
    .toString('utf8')
    .replace(/\0.*$/s, '')

/** Reads a file from a tar archive (ustar); null if it is missing. */
export const fileIn = (tar: Buffer, name: string): Buffer | null =>
  filesIn(tar).find(([found]) => found === name)?.[1] ?? null

/**
 * Lists the files of a tar archive; a folder has no content (null). Each file has a header of 512 bytes, then its
 * content in blocks of 512.
 */
export function filesIn(tar: Buffer): [name: string, content: Buffer | null][] {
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
