import { computeCertificateNumber, parseNumber } from '../../course/certify/certificate-number.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import type { IssuerFolder } from './issuer-folder.ts'
import { nameKey } from './holder-names.ts'
import { readRegisteredBadge, hasRevokedKey, withBadges, type RegisterEntry } from './register.ts'

/** One line for a badge: its number, date, holder, title and state. */
export async function badgeLine(entry: RegisterEntry, { trusted }: IssuerFolder): Promise<string> {
  const { name, date } = readRegisteredBadge(entry)
  const email = entry.person?.email ? ` <${entry.person.email}>` : ''
  const state =
    entry.revoked === undefined ? hasRevokedKey(entry, trusted) && 'its key is revoked' : `revoked: ${entry.revoked}`
  return escapeControlChars(
    `${await computeCertificateNumber(entry.token)}  ${date}  ${entry.learner}${email}: ` +
      `${name}${state ? ` (${state})` : ''}`,
  )
}

/** Finds one badge by its number or id, or all badges of one learner by their name or email address. */
export async function findBadges(issuer: IssuerFolder, what: string): Promise<RegisterEntry[]> {
  const entries = withBadges(issuer.register)
  const [typed, number] = [what.trim().toLowerCase(), parseNumber(what)]
  for (const entry of entries) {
    if ([typed, `urn:uuid:${typed}`].includes(entry.id)) return [entry]
    if (number !== null && number === (await computeCertificateNumber(entry.token))) return [entry]
  }
  const byEmail = entries.filter(({ person }) => person?.email === typed)
  if (byEmail.length > 0) return byEmail
  const named = entries.filter((entry) =>
    [entry.learner, readRegisteredBadge(entry).learner].some((name) => nameKey(name) === nameKey(what)),
  )
  // A name with a number in brackets means one of several namesakes.
  const found = typed.endsWith(')') ? named.filter(({ learner }) => learner.toLowerCase() === typed) : named
  if (found.length === 0) {
    throw new UsageError(
      `The register has no badge, learner or key "${escapeControlChars(what)}". List the badges: ` +
        `npx faultline issuer list ${issuer.dir}`,
    )
  }
  const differ = (of: (entry: RegisterEntry) => string | undefined): boolean =>
    new Set(found.flatMap((one) => of(one) ?? [])).size > 1
  const isOnePerson =
    !differ(({ person }) => person?.email) &&
    (found.every(({ person }) => person?.email) ||
      !(differ(({ person }) => person?.id) || differ(({ learner }) => /\([^()]+\)$/.exec(learner)?.[0])))
  if (isOnePerson) return found
  const lines = await Promise.all(found.map((entry) => badgeLine(entry, issuer)))
  throw new UsageError(
    `Several learners are called "${escapeControlChars(what)}". ` +
      `Use a certificate number or an email address:\n${lines.join('\n')}`,
  )
}
