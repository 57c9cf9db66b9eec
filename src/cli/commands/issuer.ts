import { existsSync, readFileSync } from 'node:fs'
import { copyFile, readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import { stringify } from 'yaml'
import { checkBadge, readToken } from '../../course/certify/check-badge.ts'
import { extractBadgeToken } from '../../course/certify/extract-token.ts'
import { plural } from '../../lib/plural.ts'
import { badgeLine, findBadges } from '../../grading/certify/find-badges.ts'
import { IssuerFolder, REGISTER } from '../../grading/certify/issuer-folder.ts'
import { issuerSchema, readPicture } from '../../grading/certify/issuer-settings.ts'
import { readJson } from '../../grading/certify/json-file.ts'
import { askNewPassphrase, askPassphrase } from '../../grading/certify/passphrase.ts'
import { hasRevokedKey, registerSchema, withBadges } from '../../grading/certify/register.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { printLine } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { listFiles, writeAtomic } from '../../node/system/files.ts'
import { lockOutput } from '../../node/output/lock.ts'

export interface NewIssuer {
  name: string
  url: string
  email?: string
  logo?: string
  colour?: string
  signatory?: string
  signatoryTitle?: string
  signature?: string
}

/** `faultline issuer new DIR`: makes an issuer's folder. It writes nothing unless all options can be used. */
export async function newIssuer(dir: string, options: NewIssuer): Promise<number> {
  const { name, url, email, colour, signatory, signatoryTitle: title } = options
  using _lock = lockOutput(dir)
  const file = path.join(dir, 'issuer.yaml')
  if (existsSync(file)) {
    throw new UsageError(`${file} already exists. Edit it, then run: npx faultline issuer publish ${dir}`)
  }
  if (signatory === undefined && (title ?? options.signature) !== undefined) {
    throw new UsageError('--signatory-title and --signature need the name of the person who signs: --signatory NAME.')
  }
  const [logo, signature] = await Promise.all(
    (['logo', 'signature'] as const).map(async (option) => {
      const picture = options[option] === undefined ? undefined : await readPicture(options[option], `--${option}`)
      return picture && { name: `${option}.${picture.extension}`, bytes: picture.bytes }
    }),
  )
  const signs = signatory === undefined ? undefined : { name: signatory, title, signature: signature?.name }
  const settings = { name, url, email, logo: logo?.name, colour, signatory: signs }
  const [issue] = issuerSchema.safeParse(settings).error?.issues ?? []
  if (issue) throw new UsageError(`--${String(issue.path[0])}: ${issue.message}. See npx faultline issuer new --help.`)
  assertNothingIsReplaced(
    dir,
    [logo, signature].filter((picture) => picture !== undefined),
  )
  const passphrase = await askNewPassphrase()
  writeAtomic(file, stringify(settings))
  for (const picture of [logo, signature]) if (picture) writeAtomic(path.join(dir, picture.name), picture.bytes)
  return await addKey(await IssuerFolder.open(dir), passphrase)
}

/** [CM1] The folder may be a website's, with a logo and a folder public/ of its own. */
function assertNothingIsReplaced(dir: string, pictures: readonly { name: string; bytes: Uint8Array }[]): void {
  const published = listFiles(path.join(dir, 'public'))
  const isOther = ({ name, bytes }: (typeof pictures)[number]): boolean =>
    existsSync(path.join(dir, name)) && !readFileSync(path.join(dir, name)).equals(bytes)
  const taken = published.length > 0 && !published.includes('issuer.json') ? 'public' : pictures.find(isOther)?.name
  if (taken !== undefined)
    throw new UsageError(`${path.join(dir, taken)} already exists and would be overwritten. Choose another folder.`)
}

/** `faultline issuer key DIR`: replaces the signing key with a new one. */
export async function newKey(dir: string): Promise<number> {
  using _lock = lockOutput(dir)
  return await addKey(await IssuerFolder.open(dir), await askNewPassphrase())
}

async function addKey(issuer: IssuerFolder, passphrase: string): Promise<number> {
  const now = new Date()
  await issuer.addKey(passphrase, now)
  await issuer.save(await issuer.signer(passphrase), now)
  printLine(`${upload(issuer)} Keep ${path.join(issuer.dir, 'private')} secret, and back it up.`)
  return OK
}

const upload = ({ dir, settings }: IssuerFolder): string => `Upload ${path.join(dir, 'public')} to ${settings.url}.`

async function signAndSave(issuer: IssuerFolder): Promise<void> {
  const passphrase = issuer.isKeyless ? await askNewPassphrase() : await askPassphrase('Passphrase of the signing key')
  const now = new Date()
  // If the signing key itself is revoked, a new one must sign the list that says so.
  if (issuer.isKeyless) await issuer.addKey(passphrase, now)
  await issuer.save(await issuer.signer(passphrase), now)
}

/** `faultline issuer publish DIR`: writes public/ again, with today's date on the list of revoked badges. */
export async function publish(dir: string): Promise<number> {
  using _lock = lockOutput(dir)
  const issuer = await IssuerFolder.open(dir)
  await signAndSave(issuer)
  printLine(upload(issuer))
  return OK
}

/** `faultline issuer revoke DIR WHAT`: revokes a badge, all badges of a learner, or a key. */
export async function revoke(dir: string, what: string, reason: string): Promise<number> {
  using _lock = lockOutput(dir)
  const issuer = await IssuerFolder.open(dir)
  const key = /^\d+$/.test(what) ? issuer.trusted.keys[Number(what) - 1] : undefined
  const found = key ? [] : await findBadges(issuer, what)
  // A badge that was replaced keeps its own reason, unless it is the one that is meant.
  const standing = found.filter(({ revoked }) => revoked === undefined)
  const badges = standing.length > 0 ? standing : found
  for (const one of key ? [key] : badges) one.revoked = reason
  await signAndSave(issuer)
  for (const entry of badges) printLine(await badgeLine(entry, issuer))
  if (key) {
    const affected = issuer.register.filter(
      (one) => one.revoked === undefined && hasRevokedKey(one, { ...issuer.trusted, keys: [key] }),
    )
    printLine(
      `Key ${what} is revoked, and with it ${plural(affected.length, 'badge')}. Run certify again to replace them.`,
    )
    printLine(`Delete ${key.kid} from your website: other verifiers trust the key for as long as that file is there.`)
  }
  printLine(`${upload(issuer)} Until then, nobody else can see the revocation.`)
  return OK
}

/** `faultline issuer list DIR`: prints the register. */
export async function list(dir: string): Promise<number> {
  const issuer = await IssuerFolder.open(dir)
  const entries = withBadges(issuer.register)
  for (const entry of entries) printLine(await badgeLine(entry, issuer))
  printLine(`${plural(entries.length, 'badge')}.`)
  return OK
}

/** `faultline issuer recover DIR BADGES...`: rebuilds the register from what is left of it, and from badges' files. */
export async function recover(dir: string, folders: string[]): Promise<number> {
  using _lock = lockOutput(dir)
  const issuer = await IssuerFolder.withoutRegister(dir)
  const file = path.join(dir, REGISTER)
  const remains = await readJson(file, registerSchema, '').catch(() => null)
  issuer.adopt(withBadges(remains ?? []))
  for (const token of await tokensIn(folders)) {
    // Only a badge with the issuer's signature is returned, whether or not it is revoked.
    const { badge } = await checkBadge(token, [issuer.trusted], new Date())
    if (!badge || issuer.register.some(({ id }) => id === badge.id)) continue
    const { index, achievement } = readToken(token)!
    issuer.adopt([{ id: badge.id, index, learner: badge.learner, achievement, date: badge.date, token }])
  }
  const lost = issuer.adopt([])
  issuer.adopt(lost.map((id) => ({ id, index: -1, learner: '', achievement: '', date: '', token: '' })))
  if (existsSync(file)) await copyFile(file, `${file}.old`)
  await signAndSave(issuer)
  printLine(
    `The register now has ${plural(withBadges(issuer.register).length, 'badge')}. ` +
      `All published revocations still apply. ${upload(issuer)}`,
  )
  for (const id of lost) {
    printLine(
      escapeControlChars(
        `The revoked badge ${id} (${issuer.trusted.revoked.badges[id]}) was not found, ` +
          'so certify cannot recognise its holder.',
      ),
    )
  }
  return OK
}

async function tokensIn(folders: readonly string[]): Promise<Set<string>> {
  const tokens = new Set<string>()
  for (const folder of folders) {
    const names = await readdir(folder, { recursive: true }).catch(() => {
      throw new UsageError(`${folder} is not a folder. Pass the output folders of certify.`)
    })
    for (const name of names.filter((one) => /\.(?:jwt|svg|png)$/i.test(one)).sort()) {
      tokens.add(extractBadgeToken(await readFile(path.join(folder, name))) ?? '')
    }
  }
  return tokens
}
