import type { Finding } from '../../contract/doctor.ts'
import { CRYPTOGRAPHY } from '../../contract/packs.ts'
import type { Distribution, Resolution } from '../packages/resolve.ts'
import { parseImportedModules, type SourceLine } from './sources.ts'

/** The best-known names that python/cryptography lacks. */
const LACKING =
  /\b(Certificate(?:SigningRequest|RevocationList)?Builder|ChaCha20(?:Poly1305)?|TripleDES|AES(?:CCM|SIV|OCB3|GCMSIV)|(?:X25519|X448|Ed448|DSA)P(?:rivate|ublic)Key|pkcs(?:7|12)(?=\.[a-zA-Z]+_)|load_ssh_private_key|load_(?:pem|der)_x509_(?:csr|crl))\b/

const HAS = 'It has RSA, ECDSA, ECDH, Ed25519, AES, Fernet, hashes and key derivation, and reads keys and certificates'
const WAY_OUT = 'Use one of these, generate keys and certificates in advance, or run the project with Docker.'

/** [P15] Says that cryptography is a stand-in, and where the service's own code needs more than it has. */
export function cryptographyFindings({ packs }: Resolution<Distribution>, lines: readonly SourceLine[]): Finding[] {
  const origin = packs.find(({ requirement }) => requirement.name === CRYPTOGRAPHY.name)
  if (!origin) return []
  const users = new Set(
    lines.filter((line) => parseImportedModules(line).includes(CRYPTOGRAPHY.name)).map(({ file }) => file),
  )
  for (const { file, line, text } of lines) {
    const name = users.has(file) ? LACKING.exec(text)?.[1] : undefined
    if (name)
      return [
        {
          kind: 'blocker',
          file,
          line,
          message: `A lab's stand-in for cryptography lacks ${name}. ${HAS}.`,
          wayOut: WAY_OUT,
        },
      ]
  }
  const who = origin.by === '' ? 'cryptography' : `cryptography, which ${origin.by} requires,`
  const message = `${who} is a stand-in here. ${HAS}. Anything else, such as creating a certificate, raises NotImplementedError.`
  return [{ kind: 'difference', ...origin.place, message, wayOut: '' }]
}
