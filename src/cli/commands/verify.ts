import { readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import {
  decryptBadge,
  numberInPdf,
  computeCertificateNumber,
  parseNumber,
  publishedPath,
} from '../../course/certify/certificate-number.ts'
import { checkBadge, checkEmail, type Badge, type TrustedIssuer } from '../../course/certify/check-badge.ts'
import { extractBadgeToken } from '../../course/certify/extract-token.ts'
import { fullTitle } from '../../course/certify/wording.ts'
import { trustedIssuerSchema } from '../../grading/certify/issuer-folder.ts'
import { readJson } from '../../grading/certify/json-file.ts'
import { repeatRuns, type Run } from '../../grading/certify/replay-evidence.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { mark, printLine, printJson } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'

export interface VerifyCommand {
  issuer: string[]
  evidence?: string[]
  email?: string
  course: string
  json?: boolean
}

/** Exit codes for a genuine badge about which a further question has the answer no. */
const NOT_REPEATED = 3
const OTHER_HOLDER = 4

/**
 * `faultline verify BADGE`: checks whether a badge is genuine. Whether its run can be repeated, and whether it belongs
 * to an email address, are separate answers: neither makes a genuine badge invalid.
 */
export async function verifyCommand(
  given: string,
  { issuer, evidence, email, course, json }: VerifyCommand,
): Promise<number> {
  const files = await Promise.all(issuer.map(issuerFile))
  const issuers = await Promise.all(files.map(readIssuer))
  const token = await readToken(
    given,
    files.map((file) => path.dirname(file)),
  )
  const { problems, notes, badge } = await checkBadge(token, issuers, new Date())
  const genuine = problems.length === 0
  const number = badge && (await computeCertificateNumber(token))
  const holder = badge && email !== undefined ? await checkEmail(badge, email) : null
  const runs = badge && evidence ? await repeatRuns(evidence, badge, course) : null
  const repeated = runs && runs.length > 0 && runs.every((run) => run.repeated)
  if (json) {
    // Programs written before `runs` existed read the successful ones in `notes`.
    const all = [...notes, ...(runs ?? []).filter((run) => run.repeated).map(({ message }) => message)]
    const emailMatches = holder?.matches ?? null
    printJson({ genuine, problems, notes: all, badge, number, repeated, runs: runs ?? [], emailMatches })
  } else {
    answer(genuine, genuine ? 'This badge is genuine.' : 'This badge is not valid.', [
      ...problems.map((problem) => (badge ? problem : `${given}: ${problem}`)),
      ...(badge ? describe(badge, number!) : []),
      ...notes,
    ])
    if (holder) answer(holder.matches === true, holder.message, [])
    if (badge && runs) answer(repeated!, `The run could ${repeated ? '' : 'not '}be repeated.`, runLines(runs, badge))
  }
  if (!genuine) return FAILED
  if (holder && !holder.matches) return OTHER_HOLDER
  return repeated === false ? NOT_REPEATED : OK
}

function answer(isYes: boolean, headline: string, details: string[]): void {
  printLine(`${mark(isYes)} ${escapeControlChars(headline)}`)
  for (const detail of details) printLine(`  ${escapeControlChars(detail)}`)
}

const describe = (badge: Badge, number: string): string[] => [
  `${fullTitle(badge)}, awarded to ${badge.learner} by ${badge.issuer} on ${badge.date}.`,
  `Certificate number ${number}.`,
  badge.conditions,
  ...badge.results.map(({ name, value }) => `${name}: ${value}`),
]

function runLines(runs: readonly Run[], { evidence }: Badge): string[] {
  if (evidence.length === 0) return ['The badge lists no evidence.']
  const partial =
    runs.length < evidence.length ? [`You gave ${runs.length} of the badge's ${evidence.length} evidence files.`] : []
  return [...runs.map(({ message }) => message), ...partial]
}

/** --issuer takes an issuer.json, an issuer's folder, or a copy of its public folder. */
async function issuerFile(place: string): Promise<string> {
  if (place.endsWith('.json')) return place
  const inPublic = path.join(place, 'issuer.json')
  return (await stat(inPublic).catch(() => null)) ? inPublic : path.join(place, 'public/issuer.json')
}

async function readIssuer(file: string): Promise<TrustedIssuer> {
  const wayOut = "Get issuer.json from the badge's issuer, at an address that you trust."
  const issuer = await readJson(file, trustedIssuerSchema, wayOut)
  if (issuer === null) throw new UsageError(`${file}: there is no such file. ${wayOut}`)
  return issuer
}

/** Reads a badge from its file, or looks its number up in the issuers' public folders. Returns '' if there is none. */
async function readToken(given: string, publicFolders: readonly string[]): Promise<string> {
  const bytes = await readFile(given).catch(() => null)
  const token = bytes && extractBadgeToken(bytes)
  if (token !== null) return token
  const number = bytes ? numberInPdf(bytes) : parseNumber(given)
  if (number === null) {
    if (bytes) return ''
    throw new UsageError(
      `${given}: there is no such file. Pass a badge's image, its .jwt file, ` + 'its certificate or its number.',
    )
  }
  for (const folder of publicFolders) {
    const file = await readFile(path.join(folder, await publishedPath(number))).catch(() => null)
    const found = file && (await decryptBadge(new Uint8Array(file), number))
    if (found !== null) return found
  }
  throw new UsageError(
    `${publicFolders.join(', ')} has no badge with the number ${number}. A look-up needs the ` +
      "issuer's whole public folder. Without it, enter the number on the issuer's website.",
  )
}
