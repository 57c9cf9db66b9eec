import { rm } from 'node:fs/promises'
import path from 'node:path'
import { encryptBadge, computeCertificateNumber, publishedPath } from '../../course/certify/certificate-number.ts'
import { jsonText } from './json-file.ts'
import { verifierPage, type PublicIssuer } from './verifier-page.ts'
import { writeAtomic } from '../../node/system/files.ts'

/** Writes everything that an issuer puts on the web. `tokens`: the badges that can be looked up by their numbers. */
export async function writePublicFolder(
  dir: string,
  issuer: PublicIssuer,
  statusList: string,
  tokens: readonly string[],
): Promise<void> {
  const {
    trusted,
    branding: { logo },
  } = issuer
  const write = (name: string, content: string | Uint8Array): void => writeAtomic(path.join(dir, name), content)
  // Other verifiers fetch a badge's key from its `kid`, or from the key set. A revoked key must be in neither.
  const keys = []
  for (const [i, { kid, jwk, revoked }] of trusted.keys.entries()) {
    const key = { ...jwk, kid, alg: 'RS256', use: 'sig', iss: trusted.id }
    if (revoked === undefined) {
      keys.push(key)
      write(`keys/${i + 1}.json`, jsonText(key))
    } else await rm(path.join(dir, `keys/${i + 1}.json`), { force: true })
  }
  write('.well-known/jwks.json', jsonText({ keys }))
  // Without this file, GitHub Pages does not serve .well-known/.
  write('.nojekyll', '')
  write('issuer.json', jsonText(trusted))
  write('revoked.jwt', statusList)
  if (logo) write(`logo.${logo.extension}`, logo.bytes)
  for (const token of tokens)
    write(await publishedPath(await computeCertificateNumber(token)), await encryptBadge(token))
  const page = await verifierPage(issuer)
  write('verify.html', page)
  write('index.html', page)
}
