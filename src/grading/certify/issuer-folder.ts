import { randomInt } from 'node:crypto'
import { existsSync } from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import type { TrustedIssuer } from '../../course/certify/check-badge.ts'
import { dateText, type IssuerProfile } from '../../course/certify/credential.ts'
import { makeKey, unlockSigningKey, type Sign } from '../../course/certify/signing.ts'
import { STATUS_LIST_BITS, readRevokedIndexes, buildStatusList } from '../../course/certify/status-list.ts'
import { plural } from '../../lib/plural.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { parseSettings, readBranding, type Branding, type IssuerSettings } from './issuer-settings.ts'
import { jsonText, readJson, readText } from './json-file.ts'
import { writePublicFolder } from './public-folder.ts'
import { hasRevokedKey, registerSchema, withBadges, type RegisterEntry } from './register.ts'
import { makePrivateFolder } from '../../node/output/private-folder.ts'
import { writeAtomic } from '../../node/system/files.ts'

export const trustedIssuerSchema: z.ZodType<TrustedIssuer> = z.object({
  format: z.literal('faultline-issuer'),
  version: z.literal(1),
  id: z.string(),
  formerIds: z.array(z.string()).optional(),
  name: z.string(),
  keys: z.array(
    z.object({
      kid: z.string(),
      jwk: z.object({ kty: z.string(), n: z.string(), e: z.string() }),
      from: z.string(),
      until: z.string().optional(),
      revoked: z.string().optional(),
    }),
  ),
  revoked: z.object({ at: z.string(), badges: z.record(z.string(), z.string()) }),
})

export const REGISTER = 'private/register.json'

/**
 * An issuer's folder: issuer.yaml, which people edit; private/, with the signing keys (encrypted) and the register; and
 * public/, which is published on the web.
 */
export class IssuerFolder {
  readonly dir: string
  readonly settings: IssuerSettings
  readonly branding: Branding
  readonly trusted: TrustedIssuer
  readonly register: RegisterEntry[] = []
  /** The bits of the published status list. Once set, a bit stays set. */
  #revokedBits: number[] = []

  private constructor(dir: string, settings: IssuerSettings, branding: Branding, trusted: TrustedIssuer) {
    this.dir = dir
    this.settings = settings
    this.branding = branding
    this.trusted = trusted
  }

  /** Refuses a folder whose register is missing, damaged, or older than the published list of revoked badges. */
  static async open(dir: string): Promise<IssuerFolder> {
    const issuer = await IssuerFolder.withoutRegister(dir)
    const file = path.join(dir, REGISTER)
    const wayOut =
      'Nothing was changed. Restore it from your backup, or rebuild it from the badges that you have ' +
      `issued: npx faultline issuer recover ${dir} BADGES`
    const register = await readJson(file, registerSchema, wayOut)
    if (register === null && issuer.trusted.keys.length > 0) throw new UsageError(`${file} is missing. ${wayOut}`)
    const unknown = issuer.adopt(register ?? [])
    if (unknown.length > 0) {
      throw new UsageError(`${file} is out of date: it lacks ${plural(unknown.length, 'revoked badge')}. ${wayOut}`)
    }
    return issuer
  }

  static async withoutRegister(dir: string): Promise<IssuerFolder> {
    const source = await readText(path.join(dir, 'issuer.yaml'))
    if (source === null) {
      throw new UsageError(
        `${dir} is not an issuer's folder: it has no issuer.yaml. Create one: ` + `npx faultline issuer new ${dir}`,
      )
    }
    const settings = parseSettings(source, dir)
    const issuer = new IssuerFolder(dir, settings, await readBranding(dir, settings), await readTrusted(dir, settings))
    issuer.#revokedBits = await readRevokedBits(path.join(dir, 'public/revoked.jwt'))
    return issuer
  }

  /** Adds entries to the register, with the published revocations. Returns the revoked ids that it still lacks. */
  adopt(entries: readonly RegisterEntry[]): string[] {
    const published = this.trusted.revoked.badges
    for (const entry of entries) this.register.push({ ...entry, revoked: entry.revoked ?? published[entry.id] })
    const known = new Set(this.register.map(({ id }) => id))
    return Object.keys(published).filter((id) => !known.has(id))
  }

  get profile(): IssuerProfile {
    const { name, url, email } = this.settings
    const logo = this.branding.logo && `${url}/logo.${this.branding.logo.extension}`
    return { id: this.trusted.id, name, url, email, logo, statusList: `${url}/revoked.jwt` }
  }

  /** True if the latest key is revoked, so that none can sign. */
  get isKeyless(): boolean {
    return this.trusted.keys.at(-1)?.revoked !== undefined
  }

  /** A free place in the status list. It is random, so that it does not tell when a revoked badge was issued. */
  freeIndex(): number {
    const taken = new Set([...this.register.map(({ index }) => index), ...this.#revokedBits])
    for (;;) {
      const index = randomInt(Math.max(STATUS_LIST_BITS, 2 * taken.size))
      if (!taken.has(index)) return index
    }
  }

  /** Adds a new signing key. The previous one signs nothing from now on, but its signatures stay valid. */
  async addKey(passphrase: string, now: Date): Promise<void> {
    const { keys } = this.trusted
    const { jwk, locked } = await makeKey(passphrase)
    const before = keys.at(-1)
    if (before) before.until ??= dateText(now)
    keys.push({ kid: `${this.settings.url}/keys/${keys.length + 1}.json`, jwk, from: dateText(now) })
    makePrivateFolder(path.join(this.dir, 'private'))
    writeAtomic(path.join(this.dir, 'private', `${keys.length}.jwe`), locked, 0o600)
  }

  async signer(passphrase: string): Promise<Sign> {
    const { keys } = this.trusted
    const newKey = `npx faultline issuer key ${this.dir}`
    if (keys.length === 0 || this.isKeyless) {
      throw new UsageError(`The issuer has no valid signing key. Create one: ${newKey}`)
    }
    const file = path.join(this.dir, 'private', `${keys.length}.jwe`)
    const locked = (await readText(file))?.trim()
    if (locked === undefined || !/^([\w-]+\.){4}[\w-]{22}$/.test(locked)) {
      const state = locked === undefined ? 'missing' : 'damaged'
      throw new UsageError(
        `The signing key ${file} is ${state}. ` + `Restore it from your backup, or create a new one: ${newKey}`,
      )
    }
    return unlockSigningKey(locked, passphrase, keys.at(-1)!.kid).catch(() => {
      throw new UsageError('Wrong passphrase for the signing key.')
    })
  }

  /** Saves the whole folder. Only public/ is meant for the web. */
  async save(sign: Sign, now: Date): Promise<void> {
    const { dir, register, trusted } = this
    const reasons = register.flatMap(({ id, revoked }) => (revoked === undefined ? [] : [[id, revoked] as const]))
    trusted.revoked = { at: dateText(now), badges: Object.fromEntries(reasons) }
    const invalid = withBadges(register).filter((one) => one.revoked !== undefined || hasRevokedKey(one, trusted))
    const bits = [...this.#revokedBits, ...invalid.map(({ index }) => index)]
    const issued = register.map(({ index }) => index)
    const statusList = await sign(buildStatusList(this.profile, bits, issued, now))
    writeAtomic(path.join(dir, REGISTER), jsonText(register), 0o600)
    writeAtomic(path.join(dir, 'private/issuer.json'), jsonText(trusted), 0o600)
    await writePublicFolder(
      path.join(dir, 'public'),
      this,
      statusList,
      withBadges(register).map(({ token }) => token),
    )
  }
}

/** Reads the keys and revocations from public/ and from their copy in private/. What either has revoked is revoked. */
async function readTrusted(dir: string, { name, url }: IssuerSettings): Promise<TrustedIssuer> {
  const wayOut = `Restore it from your backup, or download it from ${url}/issuer.json.`
  const files = ['public', 'private'].map((folder) => path.join(dir, folder, 'issuer.json'))
  const copies = (await Promise.all(files.map((file) => readJson(file, trustedIssuerSchema, wayOut))))
    .filter((copy) => copy !== null)
    .sort((a, b) => b.keys.length - a.keys.length)
  const [newest, other = newest] = copies
  if (!newest || !other) {
    if (existsSync(path.join(dir, 'private/1.jwe'))) throw new UsageError(`${files[0]} is missing. ${wayOut}`)
    return {
      format: 'faultline-issuer',
      version: 1,
      id: `${url}/issuer.json`,
      name,
      keys: [],
      revoked: { at: '', badges: {} },
    }
  }
  return {
    ...newest,
    name,
    keys: newest.keys.map((key, i) => ({ ...key, revoked: key.revoked ?? other.keys[i]?.revoked })),
    revoked: { ...newest.revoked, badges: { ...other.revoked.badges, ...newest.revoked.badges } },
  }
}

async function readRevokedBits(file: string): Promise<number[]> {
  const token = await readText(file)
  try {
    return token === null ? [] : readRevokedIndexes(token)
  } catch {
    throw new UsageError(`${file} is damaged. Restore it from your website, or delete it to have it rebuilt.`)
  }
}
