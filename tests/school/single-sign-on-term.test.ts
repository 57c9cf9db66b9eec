import { describe, expect, it, onTestFinished } from 'vitest'
import type { ProviderLogin } from '../../src/contract/school-accounts.ts'
import type { SignInResponse } from '../../src/contract/school.ts'
import { whyNoPostgres } from '../../tools/school/postgres.ts'
import { LESSON, ORIGIN, useSchool, type Person } from './fixture.ts'
import { RUBRIC, teach } from './group-class.ts'
import { CLIENT, startProvider } from './oidc-provider.ts'

const ROSTER = 'Name,Student number\nLearner One,1001\nLearner Two,1002\nLearner Three,1003'
const lastPartOf = (address: string): string => address.split('/').at(-1)!

function describeTerm(database: 'embedded' | 'server'): void {
  const test = useSchool([LESSON], {}, {}, database)

  /** Registers a provider, and returns a function that signs in there with a student number. */
  async function useCollege(): Promise<(number: number, code?: string) => Promise<Person>> {
    const provider = await startProvider()
    onTestFinished(() => provider.close())
    const registration = { name: 'College', issuer: provider.issuer, ...CLIENT, numberClaim: 'number' }
    await test.json(await test.addPerson('owner'), 'PUT', '/api/oidc/provider', registration)
    return async (number, code) => {
      provider.person = { sub: String(number), name: `Learner ${['One', 'Two', 'Three'][number - 1001]}`, number }
      const { url, proof } = await test.json<ProviderLogin>(null, 'POST', '/api/oidc/logins', { isShort: false })
      const callback = (await fetch(url, { redirect: 'manual' })).headers.get('location')!
      const response = lastPartOf(
        (await test.send(null, 'GET', callback.slice(ORIGIN.length))).headers.get('location')!,
      )
      const { token, account } = await test.json<SignInResponse>(null, 'POST', '/api/sessions/oidc', {
        proof,
        response,
        code,
      })
      return { token, id: account.id }
    }
  }

  it('[SC71] [SC111] [SC117] [SC120] a group that signs in at the college gets its mark only on release', async () => {
    const [signIn, id] = [await useCollege(), await test.addClass()]
    const { path, instructor, set, group, handIn, setRubric, mark, points, standingOf, canRead } = teach(
      test,
      id,
      await test.addPerson('instructor', id),
    )
    await set('roster', { name: 'roster.csv', base64: btoa(ROSTER), isPreview: false })
    const { link } = await test.json<{ link: string }>(instructor, 'POST', `${path}/invitations`, { role: 'learner' })
    const [one, three] = [await signIn(1001, lastPartOf(link)), await signIn(1003, lastPartOf(link))]
    await set('scheme', { lessons: { [LESSON]: { isGroupWork: true, release: 'on-request' } } })
    await setRubric(RUBRIC)
    await group({ Red: [one], Blue: [three] })
    const submission = await handIn(one, 2)
    await mark(one, { text: 'HELD BACK' })

    // The partner signs in for the first time after the marking, and then again on another device.
    await group({ Red: [one, await signIn(1002, lastPartOf(link))] })
    const two = await signIn(1002)
    const readBy = async (who: Person) => JSON.stringify(await test.json(who, 'GET', '/api/account/data'))
    for (const who of [one, two]) {
      expect(await standingOf(who)).toMatchObject({ isHeld: true, points: null })
      expect(await readBy(who)).not.toContain('HELD BACK')
    }
    await set('scheme', { lessons: { [LESSON]: { release: 'at-once' } } })
    expect(await points([one, two, three])).toEqual([5, 5, null])
    expect(await readBy(two)).toContain('HELD BACK')
    expect([await canRead(two, submission), await canRead(three, submission)]).toEqual([true, false])
  })
}

describe('in the embedded database', () => describeTerm('embedded'))
describe.skipIf(whyNoPostgres())('on a server (needs PostgreSQL)', () => describeTerm('server'))
