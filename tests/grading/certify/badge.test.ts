import * as fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import {
  buildVerifyUrl,
  decryptBadge,
  encryptBadge,
  computeCertificateNumber,
  parseNumber,
} from '../../../src/course/certify/certificate-number.ts'
import { checkBadge, identityHash, type TrustedIssuer } from '../../../src/course/certify/check-badge.ts'
import { buildCredential, type Award } from '../../../src/course/certify/credential.ts'
import { emblemShapes } from '../../../src/course/certify/emblem.ts'
import { makeKey, unlockSigningKey, type NewKey, type Sign } from '../../../src/course/certify/signing.ts'
import { bakePng, bakeSvg } from '../../../src/course/certify/bake-badge.ts'
import { extractBadgeToken } from '../../../src/course/certify/extract-token.ts'
import { deriveBrandColours } from '../../../src/grading/certify/issuer-settings.ts'

const AT = 'https://school.example/badges'
const NOW = new Date('2026-12-20T12:00:00Z')
const award: Award = {
  id: 'urn:uuid:7d8b1c9e-1111-4222-8333-444455556666',
  learner: { id: 'urn:uuid:7d8b1c9e-1111-4222-8333-444455557777', name: 'Jane <Doe>' },
  achievement: {
    id: `${AT}/04-resilience`,
    name: 'Resilience',
    description: 'Services that cope.',
    course: 'A course',
    skills: ['Retry'],
    isExam: false,
  },
  conditions: 'Any number of attempts, not supervised.',
  results: [{ name: 'A timeout for every call', points: 20, pointsMax: 20 }],
  evidence: [{ name: 'A timeout for every call', sha256: 'a'.repeat(64) }],
  date: NOW,
  index: 5,
}
const profile = {
  id: `${AT}/issuer.json`,
  name: 'A school',
  url: 'https://school.example',
  statusList: `${AT}/revoked.jwt`,
}

let [key, other]: NewKey[] = []
let sign: Sign
beforeAll(async () => {
  ;[key, other] = await Promise.all([makeKey('open sesame'), makeKey('another')])
  sign = await unlockSigningKey(key!.locked, 'open sesame', 'k1')
})
const issuer = (
  change: Partial<TrustedIssuer['keys'][number]> = {},
  badges: Record<string, string> = {},
): TrustedIssuer[] => [
  {
    format: 'faultline-issuer',
    version: 1,
    id: profile.id,
    name: profile.name,
    keys: [{ kid: 'k1', jwk: key!.jwk, from: '2026-01-01T00:00:00Z', ...change }],
    revoked: { at: '2026-12-17T12:00:00Z', badges },
  },
]
const problems = async (token: string, issuers = issuer(), now = NOW): Promise<string> =>
  (await checkBadge(token, issuers, now)).problems.join(' ')
const base64url = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url')

describe('a signed badge', () => {
  it('[A1] says whose it is, for what, and how old the list of revoked badges is', async () => {
    const {
      problems: none,
      notes,
      badge,
    } = await checkBadge(await sign(buildCredential(award, profile)), issuer(), NOW)
    expect(none).toEqual([])
    expect(notes).toEqual(['The list of revoked badges is 3 days old.'])
    expect(badge).toMatchObject({
      name: 'Resilience',
      course: 'A course',
      skills: ['Retry'],
      learner: 'Jane <Doe>',
      issuer: 'A school',
      date: '2026-12-20',
      results: [{ name: 'A timeout for every call', value: '20 of 20' }],
    })
  })

  it('[A2] does not count once anything in it is changed, or by another algorithm', async () => {
    const token = await sign(buildCredential(award, profile))
    const [header, payload, signature] = token.split('.') as [string, string, string]
    const content = JSON.parse(Buffer.from(payload, 'base64url').toString()) as Record<string, never>
    for (const change of [
      { learner: { ...award.learner, name: 'Joe' } },
      { results: [{ ...award.results[0]!, points: 19 }] },
    ]) {
      expect(
        await problems(
          `${header}.${base64url({ ...content, ...buildCredential({ ...award, ...change }, profile) })}.${signature}`,
        ),
      ).toContain('signature is invalid')
    }
    expect(await problems(`${base64url({ alg: 'none', kid: 'k1' })}.${payload}.`)).toContain('algorithm none')
    expect(await problems(`${base64url({ alg: 'HS256', kid: 'k1' })}.${payload}.${signature}`)).toContain(
      'algorithm HS256',
    )
    expect(
      await problems(await sign({ ...buildCredential(award, profile), id: award.id, type: ['VerifiableCredential'] })),
    ).toContain('not an Open Badge')
    expect(await problems('not a badge')).toContain('damaged')
  })

  it('[A2] does not count by a wrong, expired or revoked key, nor once it is revoked', async () => {
    const token = await sign(buildCredential(award, profile))
    expect(await problems(token, issuer({ jwk: other!.jwk }))).toContain('signature is invalid')
    expect(await problems(token, issuer({ kid: 'k2' }))).toContain('a key that does not belong to its issuer')
    expect(await problems(token, issuer({ until: '2026-06-01T00:00:00Z' }))).toContain('an expired key')
    expect(await problems(token, issuer({ revoked: 'it was copied' }))).toContain(
      'revoked the key that signed this badge: it was copied',
    )
    expect(await problems(token, issuer({}, { [award.id]: 'by mistake' }))).toContain('revoked this badge: by mistake')
    expect(await problems(token, issuer(), new Date('2026-12-01'))).toContain('not valid yet')
    expect(await problems(token, [])).toContain('that you have not trusted')
  })

  it('[A3] travels in its picture', async () => {
    const token = await sign(buildCredential(award, profile))
    const svg = bakeSvg(token, { title: 'Resilience <b>', year: '2026' }, deriveBrandColours())
    expect(svg).toContain('&#60;b&#62;')
    expect(extractBadgeToken(new TextEncoder().encode(svg))).toBe(token)
    expect(extractBadgeToken(bakePng(token, { title: 'Resilience', year: '2026' }, deriveBrandColours()))).toBe(token)
    expect(extractBadgeToken(new Uint8Array([0x89, 0x50]))).toBeNull()
  })

  it('[A3] is read after mail has wrapped it, and is called damaged wherever it is cut', async () => {
    const token = await sign(buildCredential(award, profile))
    expect(extractBadgeToken(Buffer.from(`\uFEFF${token.replace(/.{76}/g, '$&\r\n')}`, 'utf16le'))).toBe(token)
    await fc.assert(
      fc.property(fc.integer({ min: 3, max: token.length - 1 }), async (length) => {
        expect(await problems(extractBadgeToken(Buffer.from(token.slice(0, length)))!)).toContain('damaged')
      }),
      { seed: 1 },
    )
  })

  it('[A3] engraves any title within the picture', async () => {
    const titles = fc.oneof(fc.string(), fc.string({ unit: 'grapheme' }), fc.lorem({ maxCount: 30 }))
    await fc.assert(
      fc.property(titles, (title) => {
        const points = emblemShapes({ title, year: '2026' }, deriveBrandColours()).flatMap(({ lines }) => lines.flat())
        expect(points.filter(([x, y]) => !(Math.hypot(x - 200, y - 200) < 190))).toEqual([])
      }),
      { seed: 1, numRuns: 60 },
    )
  })

  it("[A8] hashes an email address as in the specification's example", async () => {
    expect(await identityHash('a@example.com', 'Kosher')).toBe(
      'sha256$b5809d8a92f8858436d7e6b87c12ebc0ae1eac4baecc2c0b913aee2c922ef399',
    )
  })

  it('[A7] has a number that is read however it is typed, and that alone opens its published file', async () => {
    await fc.assert(
      fc.property(fc.string({ minLength: 1 }), async (token) => {
        const number = await computeCertificateNumber(token)
        const misread = number.replaceAll('0', 'O').replaceAll('1', 'l').replaceAll('-', ' ').toLowerCase()
        for (const typed of [number, misread, number.replaceAll('-', '\u2011'), buildVerifyUrl(AT, number)]) {
          expect(parseNumber(typed)).toBe(number)
        }
        expect(parseNumber(number.slice(1))).toBeNull()
        const file = new Uint8Array(await encryptBadge(token))
        expect([
          await decryptBadge(file, number),
          await decryptBadge(file, await computeCertificateNumber(`${token}.`)),
        ]).toEqual([token, null])
      }),
      { seed: 1, numRuns: 30 },
    )
  })

  it('[A4] is signed only by whoever knows the passphrase', async () => {
    await expect(unlockSigningKey(key!.locked, 'wrong', 'k1')).rejects.toThrow()
    expect(key!.locked).not.toContain(key!.jwk.n)
  })
})
