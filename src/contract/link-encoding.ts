import { concat, toHex } from '../lib/bytes.ts'
import { findJsonExcess } from '../lib/measure-json.ts'
import { sha256 } from '@noble/hashes/sha2.js'
import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate'
import type { Files } from './files.ts'
import { issueText } from './schema-error-text.ts'
import { runLinkSchema, type RunLink } from './link.ts'

/** The path of such links in the page's address, after a #. */
export const LINK_PATH = '/run/'
/** The version at the start of a link. It changes when a field is given another meaning. */
const VERSION = 1
/** The maximum length in characters. Browsers accept far more, but programs that pass links on do not. */
export const MAX_LINK_LENGTH = 32_000
/** The most bytes that a link may unpack to. */
export const MAX_UNPACKED_BYTES = 4 * 1024 * 1024
/** [R2] The most values of its JSON, and the most files that it may name. A link of real work is full long before. */
const MAX_VALUES = 200_000
const MAX_FILES = 2000
const PACKED_CHUNK = 4096

/** The reason why a link cannot be opened or made, and the way out. */
export class LinkError extends Error {
  readonly help: string

  constructor(message: string, help: string) {
    super(message)
    this.name = 'LinkError'
    this.help = help
  }
}

/** Returns the path of a link: /run/1. and then the data of runLinkSchema as JSON, deflated, in base64url. */
export function writeLink(link: RunLink): string {
  const json = JSON.stringify(link)
  const data = strToU8(json)
  // Files that compress well could fit into a link that no page would then open.
  if (data.length > MAX_UNPACKED_BYTES)
    throw new LinkError(
      `These files do not fit in a link: together they are larger than ${MAX_UNPACKED_BYTES / 1024 / 1024} MB.`,
      'Download the project and send it as a file.',
    )
  const excess = findJsonExcess(json, MAX_VALUES) ?? findExcessFiles(link)
  if (excess)
    throw new LinkError(`This does not fit in a link: ${excess}.`, 'Download the project and send it as a file.')
  const packed = deflateSync(data, { level: 9 })
  const path = `${LINK_PATH}${VERSION}.${toBase64Url(packed)}`
  if (path.length <= MAX_LINK_LENGTH) return path
  throw new LinkError(
    `This ${link.project === undefined || link.moment !== undefined ? 'run' : 'project'} does not fit in a link: it would have ${path.length.toLocaleString('en')} characters, and the limit is ${MAX_LINK_LENGTH.toLocaleString('en')}.`,
    'Run the lab again with only the steps that matter, and share that run. Or download the project and send it as a file.',
  )
}

/**
 * Reads the part of a link after /run/, and drops the fields that today's links lack. Throws a LinkError that explains
 * what is wrong with the link.
 */
export function readLink(text: string): RunLink {
  const [, version, packed] = /^(\d{1,6})\.([\w-]*)$/.exec(text) ?? []
  if (version === undefined || packed === undefined) throw damaged('it is not in the expected format')
  if (Number(version) !== VERSION) {
    throw new LinkError(
      `This link uses version ${Number(version)}, but this page reads version ${VERSION}.`,
      Number(version) > VERSION
        ? 'Reload the page to update it. If that does not help, open the link on a site with a newer course.'
        : 'Ask for a new link, made with this version of the course.',
    )
  }
  if (text.length > MAX_LINK_LENGTH)
    throw damaged(`it is longer than ${MAX_LINK_LENGTH.toLocaleString('en')} characters`)
  const read = runLinkSchema.safeParse(parse(unpack(packed)))
  if (read.success) {
    const excess = findExcessFiles(read.data)
    if (excess) throw tooLarge(excess)
    return read.data
  }
  const [issue] = read.error.issues
  const place = issue?.path.join('.') ?? ''
  throw damaged(place === '' ? 'it does not contain a run' : `${place}: ${issueText(issue?.message ?? '')}`)
}

/** A digest of the lesson's own files. Two links with the same digest apply their edits to the same files. */
export function computeFilesDigest(files: Readonly<Files>): string {
  const entries = Object.entries(files).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
  return toHex(sha256(strToU8(JSON.stringify(entries)))).slice(0, 16)
}

const damaged = (why: string): LinkError =>
  new LinkError(
    `This link cannot be read: ${why}.`,
    'The link was probably truncated. Copy the whole link, or ask for it again.',
  )

const tooLarge = (why: string): LinkError =>
  new LinkError(`This link cannot be read: ${why}.`, 'Ask its sender for a file instead.')

function findExcessFiles({ edits, project, commands }: RunLink): string | null {
  const later = commands.map(({ command }) => ('files' in command ? command.files : undefined))
  const count = [edits, project?.edits, ...later].reduce((sum, files) => sum + Object.keys(files ?? {}).length, 0)
  return count > MAX_FILES ? `it has more than ${MAX_FILES.toLocaleString('en')} files and edits` : null
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw damaged('it is incomplete')
  }
}

/** Returns a link's JSON. Stops at the size limit, so that a short link cannot fill the memory. */
export function unpack(packed: string): string {
  const bytes = fromBase64Url(packed)
  const parts: Uint8Array[] = []
  let size = 0
  const inflate = new Inflate((part) => {
    size += part.length
    parts.push(part)
  })
  try {
    for (let at = 0; at < bytes.length; at += PACKED_CHUNK) {
      inflate.push(bytes.subarray(at, at + PACKED_CHUNK), at + PACKED_CHUNK >= bytes.length)
      if (size > MAX_UNPACKED_BYTES) break
    }
  } catch {
    throw damaged('it is incomplete')
  }
  if (size > MAX_UNPACKED_BYTES) throw tooLarge(`it unpacks to more than ${MAX_UNPACKED_BYTES / 1024 / 1024} MB`)
  const json = strFromU8(concat(parts))
  const excess = findJsonExcess(json, MAX_VALUES)
  if (excess) throw tooLarge(excess)
  return json
}

export function toBase64Url(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')
}

function fromBase64Url(text: string): Uint8Array {
  try {
    const plain = atob(text.replaceAll('-', '+').replaceAll('_', '/'))
    return Uint8Array.from(plain, (character) => character.charCodeAt(0))
  } catch {
    throw damaged('it is incomplete')
  }
}
