import { cpSync, existsSync, rmSync, writeFileSync } from 'node:fs'
import { createLocalJWKSet, jwtVerify } from 'jose'
import { describe, expect, it, vi } from 'vitest'
import { readToken } from '../../../src/course/certify/check-badge.ts'
import { readRevokedIndexes } from '../../../src/course/certify/status-list.ts'
import { lesson } from '../../cli/course.ts'
import { certify, revoke, run, useSchool, verify } from './run.ts'
import { row } from './school.ts'

vi.setConfig({ testTimeout: 60_000 })

const school = useSchool()
const REGISTER = 'school/private/register.json'
const OLD_BADGE = 'badges/learner-one-d6762a/01-part'
const issued = (): number => (JSON.parse(school.read(REGISTER)) as unknown[]).length
const bits = (): number[] => readRevokedIndexes(school.read('school/public/revoked.jwt'))
const person = (name: string, id: string, email?: string) => ({ person: { name, id, email } })

describe('files of the first release', () => {
  it('[A3] its badges are genuine', async () => {
    for (const extension of ['jwt', 'svg', 'png']) {
      expect(await verify(`${OLD_BADGE}.${extension}`)).toMatchObject({
        code: 0,
        said: expect.stringContaining('awarded to Learner One'),
      })
    }
  })

  it('[A5] [A10] its results give the same badge again, and none for a revoked one', async () => {
    const { said } = await certify()
    expect(school.read(school.badge('learner-one'))).toBe(school.read(`${OLD_BADGE}.jwt`))
    expect(said).toContain('Learner Two gets no badge for A part: their badge for A part was revoked (Copied work)')
    expect([issued(), bits()]).toEqual([4, [1, 3]])
    expect(existsSync(school.badge('learner-one', 'evidence'))).toBe(true)
  })

  it("[A10] its revocations follow learners to the gradebook's names, and a login's badge can be replaced", async () => {
    school.graded([
      row('Two, Learner', person('Two, Learner', '12346', 'two@school.example')),
      row('Three, Learner', {
        ...person('Three, Learner', '12347'),
        attempts: [{ place: 'new/threelearner_12347_70000_again.zip' }],
      }),
      row('Four, Learner', { ...person('Four, Learner', '12348'), attempts: [{ place: 'class/lfour' }] }),
    ])
    const { code, said } = await certify()
    expect(said).toContain('Two, Learner gets no badge')
    expect(said).toContain('Three, Learner gets no badge')
    expect(said).toContain('was signed for "lfour". To replace it with one in their name: --reissue "Four, Learner"')
    expect([code, issued()]).toEqual([1, 4])
    expect((await certify('--reissue', 'Learner Four')).code).toBe(0)
    expect([issued(), bits()]).toEqual([5, [1, 2, 3]])
  })
})

it('[GR14] a badge whose grade has been lowered needs attention until it is revoked', async () => {
  school.graded([row('Learner Five')])
  await certify()
  school.graded([row('Learner Five', { points: 0 })])
  const { code, said } = await certify()
  const [, number] = /Learner Five has a valid badge for A part, .* issuer revoke school (\S+) --reason/.exec(said)!
  expect([code, (await revoke(number!)).code, (await certify()).code]).toEqual([1, 0, 0])
})

describe('a revoked badge', () => {
  it('[A5] [A10] stays revoked after a regrade and a new title, until it is reissued, once', async () => {
    school.graded([row('Learner Five')])
    await certify()
    cpSync(school.badge('learner-five'), 'first.jwt')
    school.graded([row('Learner Five', { evidence: 'f'.repeat(64), points: 2, pointsMax: 2 })])
    expect((await certify()).said).toContain(
      'keeps the earlier badge for A part, although it says 3 of 3 points, not 2 of 2',
    )
    expect((await revoke('five, learner')).said).toContain('Learner Five: A part (revoked: Copied)')
    expect((await certify('--title', 'Another term')).said).toContain('Learner Five gets no badge')
    expect([issued(), (await verify(school.badge('learner-five'))).code]).toEqual([5, 1])
    for (const more of [['--reissue', 'Learner Five'], ['--reissue', 'Learner Five'], []]) await certify(...more)
    expect([issued(), (await verify(school.badge('learner-five'))).code, (await verify('first.jwt')).code]).toEqual([
      6, 0, 1,
    ])
  })

  it('[A10] keeps its holder from the badge for the whole course, but not from another course', async () => {
    cpSync('lessons/01-part', 'lessons/02-more', { recursive: true })
    writeFileSync('lessons/02-more/module.yaml', 'title: More\n')
    school.graded([row('Learner Two'), row('Learner Two', { lesson: '02-more/01-hello' })])
    const { said } = await certify('--dry-run')
    expect(said).toContain('Learner Two: More (new)')
    expect(said).toContain('Learner Two gets no badge for Distributed systems: their badge for A part was revoked')
    writeFileSync('lessons/01-part/module.yaml', 'title: Databases\n')
    writeFileSync('lessons/01-part/01-hello/lesson.md', lesson()['lesson.md']!.replace('Hello', 'Tables'))
    expect((await certify('--dry-run')).said).toContain('Learner Two: Databases (new)')
  })

  it('[A10] does not affect a namesake', async () => {
    const namesakes = ['1', '2'].map((id) => row(`Learner Five (${id})`, person('Learner Five', id)))
    school.graded(namesakes)
    await certify()
    expect(await revoke('Learner Five')).toMatchObject({ code: 2, said: expect.stringContaining('Several learners') })
    await revoke('Learner Five (2)')
    const { said } = await certify()
    expect(said).toContain('Learner Five (2) gets no badge')
    expect([issued(), (await verify(school.badge('learner-five-1'))).code]).toEqual([6, 0])
  })

  it("[A5] [A10] a later class's namesake gets a badge of their own", async () => {
    school.graded([row('Learner Five', person('Learner Five', '1', 'five@school.example'))])
    await certify()
    await revoke('FIVE@school.example')
    school.graded([row('Learner Five', person('Learner Five', '2', 'five2@school.example'))])
    expect((await certify('--dry-run')).said).toContain('Learner Five: A part (new)')
  })
})

describe('the register', () => {
  it('[A11] is never taken for empty, and can be rebuilt from badges', async () => {
    await revoke('Learner One')
    const published = school.read('school/public/issuer.json')
    rmSync(REGISTER)
    for (const refused of [
      await certify(),
      await run('issuer', 'publish', 'school'),
      await run('issuer', 'key', 'school'),
    ]) {
      expect(refused).toMatchObject({ code: 2, said: expect.stringContaining('register.json is missing') })
    }
    writeFileSync(REGISTER, '[]')
    expect((await run('issuer', 'publish', 'school')).said).toContain('is out of date: it lacks 3 revoked badges')
    expect(school.read('school/public/issuer.json')).toBe(published)
    const { said } = await run('issuer', 'recover', 'school', 'badges')
    expect(said).toContain('The register now has 1 badge')
    expect(said.match(/was not found/g)).toHaveLength(2)
    expect([bits(), (await verify(`${OLD_BADGE}.jwt`)).code]).toEqual([[0, 1, 3], 1])
    school.graded([row('Learner One')])
    expect((await certify()).said).toContain('Learner One gets no badge')
  })

  it('[A11] from an old backup undoes no revocation, nor does deleting public/', async () => {
    const backup = school.read(REGISTER)
    const [number] = (await run('issuer', 'list', 'school')).said.split(' ')
    await revoke(number!)
    writeFileSync(REGISTER, backup)
    rmSync('school/public', { recursive: true })
    expect((await run('issuer', 'publish', 'school')).code).toBe(0)
    expect([bits(), (await verify(`${OLD_BADGE}.jwt`)).code]).toEqual([[0, 1, 3], 1])
  })
})

it('[A4] [A11] a revoked key is gone for other verifiers too, and certify replaces its badges', async () => {
  const withKeySet = (token: string) =>
    jwtVerify(token, createLocalJWKSet(JSON.parse(school.read('school/public/.well-known/jwks.json'))))
  const old = school.read(`${OLD_BADGE}.jwt`)
  await run('issuer', 'key', 'school')
  await withKeySet(old)
  expect((await revoke('1')).said).toContain('Key 1 is revoked, and with it 2 badges')
  await expect(withKeySet(old)).rejects.toThrow('no applicable key')
  expect([existsSync('school/public/keys/1.json'), bits()]).toEqual([false, [0, 1, 2, 3]])
  const { said } = await certify()
  expect(said).toContain('Learner One: A part (signed again, because its key was revoked)')
  expect(said).toContain('Learner Two gets no badge')
  const token = school.read(school.badge('learner-one'))
  await withKeySet(token)
  expect(bits()).not.toContain(readToken(token)!.index)
  // Revoking the only key that may sign makes a new one, which signs the list.
  await revoke('2')
  await withKeySet(school.read('school/public/revoked.jwt'))
  expect(bits()).toContain(readToken(token)!.index)
})
