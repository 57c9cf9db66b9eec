import { createHash } from 'node:crypto'
import * as z from 'zod/mini'
import type { Files } from '../../../contract/files.ts'
import { parseJson as parsePlainJson } from '../../../lib/parse-json.ts'
import { withoutBom } from '../../../lib/without-bom.ts'

/** Names a value by its content. */
export const hashContent = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16)

const listingSchema = z.record(z.string(), z.string())

/** A content-addressed store. Editions share most of their files, so each is kept once. */
export class Contents {
  /** JSON by address. Most commands need few of the values, so each is parsed and verified on demand. */
  readonly texts = new Map<string, string | Buffer>()
  readonly damaged: (why: string) => Error

  constructor(damaged: (why: string) => Error) {
    this.damaged = damaged
  }

  get(address: string): unknown {
    const value = parseJson(this.texts.get(address)?.toString() ?? '')
    if (value !== undefined && hashContent(value) === address) return value
    throw this.damaged(`the content ${address} is missing or edited`)
  }

  put(value: unknown): string {
    const address = hashContent(value)
    this.texts.set(address, JSON.stringify(value))
    return address
  }

  /** The address of each file by its path. */
  listing(address: string): Record<string, string> {
    const listing = this.get(address)
    if (listingSchema.safeParse(listing).success) return listing as Record<string, string>
    throw this.damaged(`the content ${address} is not a list of files`)
  }

  getFiles(listing: string): Record<string, unknown> {
    return Object.fromEntries(Object.entries(this.listing(listing)).map(([path, address]) => [path, this.get(address)]))
  }

  /** Returns the address of their listing. */
  putFiles(files: Files): string {
    return this.put(Object.fromEntries(Object.entries(files).map(([path, content]) => [path, this.put(content)])))
  }
}

/** Returns undefined if the text is not JSON. */
export const parseJson = (text: string): unknown => parsePlainJson(withoutBom(text))
