import { randomBytes, randomUUID } from 'node:crypto'
import { copyFile, mkdir, writeFile } from 'node:fs/promises'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { identityHash } from '../../course/certify/check-badge.ts'
import { buildCredential, dateText } from '../../course/certify/credential.ts'
import type { Sign } from '../../course/certify/signing.ts'
import { bakePng, bakeSvg } from '../../course/certify/bake-badge.ts'
import { toEngraving } from '../../course/certify/wording.ts'
import { deriveUuidUrn } from '../../node/uuid.ts'
import { listSubmissionPaths, type Learner } from './awards.ts'
import { certificatePage } from './certificate.ts'
import type { Candidate } from './badge-decision.ts'
import type { EarlierBadge } from './badge-history.ts'
import type { IssuerFolder } from './issuer-folder.ts'
import { readRegisteredBadge, type RegisterEntry } from './register.ts'

/** Signs a new badge and adds it to the register. */
export async function signAndRegisterBadge(
  issuer: IssuerFolder,
  sign: Sign,
  learner: Learner,
  { name, email, earned }: Candidate,
  replaces: readonly EarlierBadge[],
): Promise<RegisterEntry> {
  const [id, date, index] = [`urn:uuid:${randomUUID()}`, new Date(), issuer.freeIndex()]
  const salt = randomBytes(16).toString('hex')
  const holder = {
    id: deriveUuidUrn(`${issuer.profile.id} ${learner.learner}`),
    name,
    email: email === undefined ? undefined : { hash: await identityHash(email, salt), salt },
  }
  const entry: RegisterEntry = {
    id,
    index,
    learner: learner.learner,
    person: learner.person && { id: learner.person.id, email },
    places: listSubmissionPaths(learner),
    achievement: earned.achievement.id,
    date: dateText(date),
    token: await sign(buildCredential({ ...earned, id, date, index, learner: holder }, issuer.profile)),
    ...(replaces.length > 0 && { replaces: replaces.map((one) => one.entry.id) }),
  }
  for (const earlier of replaces) earlier.entry.revoked ??= 'It was replaced by a newer badge.'
  issuer.register.push(entry)
  return entry
}

/** Writes what a learner is given. `place`: the path of the files, without an extension. */
export async function writeBadge(
  place: string,
  entry: RegisterEntry,
  issuer: IssuerFolder,
  results: string,
): Promise<void> {
  const { settings, branding } = issuer
  const { token } = entry
  const badge = readRegisteredBadge(entry)
  const evidence = path.join(path.dirname(place), 'evidence')
  await mkdir(path.dirname(place), { recursive: true })
  await writeFile(`${place}.jwt`, token)
  await writeFile(`${place}.svg`, bakeSvg(token, toEngraving(badge), branding.colours))
  await writeFile(`${place}.png`, bakePng(token, toEngraving(badge), branding.colours))
  await writeFile(`${place}.html`, await certificatePage(token, settings, branding))
  // A later regrade may write other evidence, so the badge's own goes with it.
  for (const { id } of badge.evidence) {
    const name = `${id.replace('urn:sha256:', '')}.json`
    if (!existsSync(path.join(results, 'evidence', name))) continue
    await mkdir(evidence, { recursive: true })
    await copyFile(path.join(results, 'evidence', name), path.join(evidence, name))
  }
}
