import { createPrivateKey, hash, sign } from 'node:crypto'
import fs from 'node:fs'
import { pipeline } from 'node:stream/promises'
import { createBrotliDecompress } from 'node:zlib'
import { unpackTar } from 'modern-tar/fs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { startGrading } from '../../src/school/submissions/grading.ts'
import type { TimedCommand } from '../../src/contract/commands.ts'
import type { DealtSitting, SittingUpdate } from '../../src/contract/school-exams.ts'
import type { IssuedBadge } from '../../src/contract/school-teach.ts'
import type { LessonStanding, SignInResponse } from '../../src/contract/school.ts'
import { checkBadge, type TrustedIssuer } from '../../src/course/certify/check-badge.ts'
import { extractBadgeToken } from '../../src/course/certify/extract-token.ts'
import { SECOND } from '../../src/lib/time.ts'
import type { Person } from '../school/fixture.ts'
import { expectSameResponses, since01 } from './released/announced.ts'
import { released, releasedJson } from './released/files.ts'
import { restoring, useReleasedSchool } from './released/school.ts'

const PATIENCE_MS = 180_000
vi.setConfig({ testTimeout: PATIENCE_MS, hookTimeout: PATIENCE_MS })

/** In base64. */
type Passkey = Record<'id' | 'userHandle' | 'privateKey', string>

const people = releasedJson<Record<'owner' | 'one' | 'two', Person & { recoveryCode: string; passkey: Passkey }>>(
  'school/test-only-credentials.json',
)
const { origin, stoppedAt, inClass, gradebook, exam, responses } = releasedJson<{
  origin: string
  stoppedAt: number
  inClass: string
  gradebook: string
  exam: { lesson: string; address: string; dealt: Omit<DealtSitting, 'silent'>; secondRepair: TimedCommand }
  responses: { who: keyof typeof people; address: string; body: object }[]
}>('school/expected.json')

const unpack = (data: string): Promise<void> =>
  pipeline(fs.createReadStream(released('school/data.tar.br')), createBrotliDecompress(), unpackTar(data))

/** What a browser sends when its user signs in (WebAuthn, section 6.3.3). */
function assertionOf(passkey: Passkey, challenge: string): object {
  const bytes = (base64: string): Buffer => Buffer.from(base64, 'base64')
  const sha256 = (data: string | Buffer): Buffer => hash('sha256', data, 'buffer')
  const [userPresent, counter] = [1, [0, 0, 1, 0]]
  const authenticatorData = Buffer.from([...sha256(new URL(origin).hostname), userPresent, ...counter])
  const clientDataJSON = Buffer.from(JSON.stringify({ type: 'webauthn.get', challenge, origin }))
  const key = createPrivateKey({ key: bytes(passkey.privateKey), format: 'der', type: 'pkcs8' })
  const signature = sign(null, Buffer.concat([authenticatorData, sha256(clientDataJSON)]), key)
  const parts = Object.entries({ authenticatorData, clientDataJSON, signature, userHandle: bytes(passkey.userHandle) })
  const id = bytes(passkey.id).toString('base64url')
  const response = Object.fromEntries(parts.map(([name, part]) => [name, part.toString('base64url')]))
  return { id, rawId: id, type: 'public-key', response }
}

describe.each([
  ['data folder', unpack],
  ['backup', restoring('school/school.backup')],
])('a school from the %s of release 0.1.0', (_source, fill) => {
  const test = useReleasedSchool('course.json', fill, { origin, stoppedAt })

  it('has the same people, rules, work and grades', async () => {
    expect(test.change).toMatchObject({ before: null, lessons: [], grades: [] })
    expect(test.report).toBe('')
    await expectSameResponses(test, { people, responses, stoppedAt }, since01)
    // The heading has the title of a built-in lesson, which may change.
    const rowsOf = (csv: string): string[] => csv.split('\n').slice(1)
    const exported = await test.send(people.owner, 'GET', `${inClass}/gradebook.csv`)
    expect(rowsOf(await exported.text())).toEqual(rowsOf(gradebook))
  })

  it('lets everybody in with their passkey, and with a recovery code', async () => {
    for (const { id, passkey, recoveryCode } of Object.values(people)) {
      const { challenge } = await test.json<{ challenge: string }>(null, 'POST', '/api/sessions/options')
      const sessions = [
        await test.json<SignInResponse>(null, 'POST', '/api/sessions', { credential: assertionOf(passkey, challenge) }),
        await test.json<SignInResponse>(null, 'POST', '/api/sessions/recovery', { code: recoveryCode }),
      ]
      expect(sessions.map(({ account }) => account.id)).toEqual([id, id])
    }
  })

  it('vouches for the certificate that it has signed', async () => {
    const [issued] = await test.json<IssuedBadge[]>(people.one, 'GET', '/api/account/badges')
    const picture = await test.send(null, 'GET', new URL(issued!.links!.badge, origin).pathname)
    const issuer = await test.json<TrustedIssuer>(null, 'GET', '/certificates/issuer.json')
    expect(await checkBadge(extractBadgeToken(await picture.bytes())!, [issuer], new Date(test.time))).toMatchObject({
      problems: [],
      badge: { learner: 'Learner One' },
    })
  })

  it('continues the running exam, and grades the repairs from before and after the upgrade', async () => {
    const device = 'first'
    expect(await test.json(people.one, 'PUT', `${exam.address}/device`, { device })).toMatchObject(exam.dealt)
    const news: SittingUpdate = {
      device,
      from: exam.dealt.commands.length,
      commands: [exam.secondRepair],
      now: exam.secondRepair.t + 10 * SECOND,
      goal: 0,
      paused: 0,
      report: exam.dealt.report,
      isHandedIn: true,
    }
    expect(await test.json(people.one, 'POST', `${exam.address}/news`, news)).toMatchObject({ isOver: true })

    await test.json(people.owner, 'PUT', `${inClass}/scheme`, { lessons: { [exam.lesson]: { release: 'at-once' } } })
    onTestFinished(await startGrading(test.school, { jobs: 1, seconds: 300 }))
    const graded = async () =>
      (await test.json<LessonStanding[]>(people.one, 'GET', `${inClass}/standings`)).find(
        ({ lesson, points }) => lesson === exam.lesson && points !== null,
      )
    const standing = await vi.waitUntil(graded, { timeout: PATIENCE_MS, interval: 500 })
    expect(standing).toMatchObject({ points: 14, pointsMax: 14, attempts: 1 })
  })
})
