import { generateKeyPair } from 'jose'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { ownerLink } from '../../src/school/classes/invitations.ts'
import { DAY, MINUTE } from '../../src/school/limits.ts'
import type { ProviderLogin, SignInMethods } from '../../src/contract/school-accounts.ts'
import type { Roster } from '../../src/contract/school-teach.ts'
import type { Account, ErrorResponseBody, SignInResponse } from '../../src/contract/school.ts'
import { LESSON, ORIGIN, useSchool, type Person } from './fixture.ts'
import { readIdentity } from '../../src/school/accounts/oidc/claims.ts'
import { CLIENT, startProvider } from './oidc-provider.ts'
import { downloadCodes } from './personal-links.ts'

/** Passkeys need a browser: tests/browser/school.spec.ts. */
const test = useSchool()

const codeIn = (link: string): string => link.split('/').at(-1)!
const invitation = async (by: Person, id: string, role: string): Promise<string> =>
  codeIn((await test.json<{ link: string }>(by, 'POST', `/api/classes/${id}/invitations`, { role })).link)
const accept = async (code: string, who?: Person) =>
  test.send(who ?? (await test.addPerson('learner')), 'POST', '/api/invitations/accept', { code })

const statusOf = async (who: Person) => (await test.send(who, 'GET', '/api/account')).status
const waysOf = (who: Person) => test.json<SignInMethods>(who, 'GET', '/api/account/ways-in')
const refusal = async (response: Response) => [response.status, ((await response.json()) as ErrorResponseBody).message]
const saying = (status: number, words: string) => [status, expect.stringContaining(words)]

async function personIn(response: Response): Promise<Person & SignInResponse> {
  expect(response.status, await response.clone().text()).toBe(200)
  const session = (await response.json()) as SignInResponse
  return { ...session, id: session.account.id }
}

/** Adds a class, with a link for its learners. `roster`: the text of a CSV file. It admits nobody else. */
async function newClass(roster?: string) {
  const id = await test.addClass()
  const instructor = await test.addPerson('instructor', id)
  if (roster !== undefined) {
    const file = { name: 'roster.csv', base64: Buffer.from(roster).toString('base64'), isPreview: false }
    await test.json(instructor, 'PUT', `/api/classes/${id}/roster`, file)
  }
  return { id, instructor, code: await invitation(instructor, id, 'learner') }
}

describe('[SC1] an invitation', () => {
  it('makes one owner, even if two use it at once', async () => {
    const code = codeIn((await ownerLink(test.school, ORIGIN))!)
    const responses = await Promise.all([accept(code), accept(code)])
    expect(responses.map(({ status }) => status).sort()).toEqual([200, 410])
    expect(await ownerLink(test.school, ORIGIN)).toBeNull()
  })

  it('serves many learners, until it is withdrawn or expires, and demotes no instructor', async () => {
    const id = await test.addClass('Autumn')
    const instructor = await test.addPerson('instructor', id)
    const code = await invitation(instructor, id, 'learner')
    const classesAfter = async (who?: Person) => ((await (await accept(code, who)).json()) as Account).classes
    expect(await classesAfter()).toEqual([{ id, name: 'Autumn', role: 'learner', handsInOnPass: false }])
    expect(await classesAfter(instructor)).toEqual([{ id, name: 'Autumn', role: 'instructor', handsInOnPass: false }])
    await test.json(instructor, 'DELETE', `/api/classes/${id}/invitations`)
    expect((await accept(code)).status).toBe(410)
    const second = await invitation(instructor, id, 'learner')
    test.time += 181 * DAY
    expect((await accept(second)).status).toBe(410)
  })

  it('is not needed for a class with open enrolment', async () => {
    const id = await test.addClass()
    expect((await accept(id)).status).toBe(410)
    await test.json(await test.addPerson('owner'), 'PUT', `/api/classes/${id}`, { name: 'Open', isOpen: true })
    expect(await test.json(null, 'GET', '/api/open-classes')).toEqual([{ id, name: 'Open' }])
    expect((await accept(id)).status).toBe(200)
  })
})

it('[SC1] a recovery code signs in once, however it is typed', async () => {
  const person = await test.addPerson('learner')
  const [code] = await test.json<string[]>(person, 'POST', '/api/account/recovery-codes')
  const typed = { code: ` ${code!.toUpperCase().replaceAll('-', ' ').replaceAll('0', 'O')} ` }
  expect((await test.json<SignInResponse>(null, 'POST', '/api/sessions/recovery', typed)).account.id).toBe(person.id)
  expect((await test.send(null, 'POST', '/api/sessions/recovery', typed)).status).toBe(400)
})

it('[SC1] a session lasts while it is used, and ends after 30 days without use or by signing out', async () => {
  const people = [await test.addPerson('learner'), await test.addPerson('learner')] as const
  test.time += 20 * DAY
  await statusOf(people[0])
  test.time += 20 * DAY
  expect(await Promise.all(people.map(statusOf))).toEqual([200, 401])
  await test.json(people[0], 'DELETE', '/api/sessions/current')
  expect(await statusOf(people[0])).toBe(401)
})

describe('[SC70] a password', () => {
  const PASSWORD = 'caf\u00e9 walrus lantern'
  const join = (code: string, username: string, password = PASSWORD) =>
    test.send(null, 'POST', '/api/accounts/password', { code, name: 'Learner Seventeen', username, password })
  const signIn = async (username: string, password: string, address = '192.0.2.1') => {
    const init = { method: 'POST', body: JSON.stringify({ username, password }) }
    return test.app.fetch(new Request(`${ORIGIN}/api/sessions/password`, init), { address })
  }

  it('makes an account, which its username tells from a namesake’s', async () => {
    const { code } = await newClass()
    const one = await personIn(await join(code, 'One@College.example'))
    expect(await refusal(await join(code, 'one@college.example'))).toEqual(saying(409, 'username is taken'))
    const two = await personIn(await join(code, 'two'))
    expect((await personIn(await signIn(' ONE@college.example', PASSWORD.normalize('NFD')))).id).toBe(one.id)
    expect((await personIn(await signIn('two', PASSWORD))).id).toBe(two.id)
    const wrong = await refusal(await signIn('two', PASSWORD.toUpperCase()))
    expect([wrong, await refusal(await signIn('nobody', PASSWORD))]).toEqual([saying(400, 'is wrong'), wrong])
    expect(await waysOf(one)).toMatchObject({ username: 'one@college.example', recoveryCodes: 6 })
    expect(await (await test.send(one, 'GET', '/api/account/data')).text()).not.toMatch(/scrypt|walrus/)
  })

  it.each([
    ['walrus lantern', 'at least 15'],
    ['🐍🦊🐙🦉🐝🐞🐢🐳', 'at least 15'],
    ['walrus lantern '.repeat(20), 'up to 256'],
    ['aaaaaaaaaaaaaaaa', 'easy to guess'],
    ['1234567890123456', 'easy to guess'],
    ['qwertyuiopasdfgh', 'easy to guess'],
    ['Password12345678!', 'easy to guess'],
    ['Learner Seventeen 1', 'easy to guess'],
    ['my-own-username!', 'easy to guess'],
  ])('is refused if it is %s', async (password, why) => {
    expect(await refusal(await join((await newClass()).code, 'my-own-username', password))).toEqual(saying(422, why))
  })

  it('makes a guesser wait for five minutes, but not its owner elsewhere', async () => {
    await personIn(await join((await newClass()).code, 'guessed'))
    const guesses = await Promise.all(Array.from({ length: 8 }, (_, i) => signIn('guessed', `guess ${i}`)))
    expect(guesses.map(({ status }) => status).sort()).toEqual([400, 400, 400, 400, 400, 429, 429, 429])
    expect((await signIn('guessed', PASSWORD, '192.0.2.2')).status).toBe(200)
    test.time += 4 * MINUTE
    expect(await refusal(await signIn('guessed', PASSWORD))).toEqual(saying(429, 'in 1 min'))
    test.time += MINUTE
    expect((await signIn('guessed', PASSWORD)).status).toBe(200)
  })

  it('limits the guesses from many addresses too', { timeout: 60_000 }, async () => {
    const guesses = await Promise.all(Array.from({ length: 22 }, (_, i) => signIn('many', 'guess', `192.0.2.${i}`)))
    expect(guesses.filter(({ status }) => status === 429)).toHaveLength(2)
  })

  it('can be set later, and a change ends the other sessions', async () => {
    const person = await test.addPerson('learner')
    await test.json(person, 'PUT', '/api/account/password', { username: 'later', password: PASSWORD })
    const other = await personIn(await signIn('later', PASSWORD))
    await test.json(person, 'PUT', '/api/account/password', { username: 'later', password: 'harbour pencil thunder' })
    expect([await statusOf(person), await statusOf(other)]).toEqual([200, 401])
    expect((await signIn('later', PASSWORD)).status).toBe(400)
    expect(await refusal(await test.send(person, 'DELETE', '/api/account/password'))).toEqual(saying(409, 'only way'))
    expect((await signIn('later', 'harbour pencil thunder')).status).toBe(200)
  })

  it('[SC21] ends with an instructor’s recovery code', async () => {
    const { id, instructor, code } = await newClass()
    const learner = await personIn(await join(code, 'recovered'))
    await test.json(instructor, 'POST', `/api/classes/${id}/members/${learner.id}/recovery-code`)
    expect((await signIn('recovered', PASSWORD)).status).toBe(400)
  })
})

describe('[SC71] the college’s sign-in', () => {
  let provider: Awaited<ReturnType<typeof startProvider>>
  let owner: Person
  beforeAll(async () => void (provider = await startProvider()))
  afterAll(() => provider.close())
  const register = (changes: object = {}) => {
    const registration = { name: 'College', issuer: provider.issuer, ...CLIENT, numberClaim: 'number', ...changes }
    return test.send(owner, 'PUT', '/api/oidc/provider', registration)
  }
  beforeEach(async () => {
    owner = await test.addPerson('owner')
    provider.lies = {}
    provider.isUserInfoDown = false
    expect((await register()).status).toBe(204)
  })

  /** Does what a tab does, up to its return from the provider. With `linking`, it begins as that account. */
  async function visit(person: typeof provider.person, linking: Person | null = null, isShort = false) {
    provider.person = person
    const path = linking ? '/api/account/oidc/logins' : '/api/oidc/logins'
    const { url, proof } = await test.json<ProviderLogin>(linking, 'POST', path, { isShort })
    const callback = (await fetch(url, { redirect: 'manual' })).headers.get('location')!
    const back = await test.send(null, 'GET', callback.slice(ORIGIN.length))
    expect(back.headers.has('set-cookie')).toBe(false)
    return { proof, response: codeIn(back.headers.get('location')!) }
  }
  const finish = (login: object) => test.send(null, 'POST', '/api/sessions/oidc', login)
  const enter = async (person: typeof provider.person, code?: string) => finish({ ...(await visit(person)), code })

  it('is registered by an owner, who never gets the secret back', async () => {
    expect(await test.json(null, 'GET', '/api/oidc')).toEqual({ name: 'College' })
    for (const path of ['/api/oidc/provider', '/api/account/data'])
      expect(await (await test.send(owner, 'GET', path)).text()).not.toContain(CLIENT.clientSecret)
    const refused = async (changes: object) => refusal(await register(changes))
    expect(await refused({ issuer: 'http://college.example' })).toEqual(saying(422, 'https://'))
    expect(await refused({ issuer: `${provider.issuer}/other` })).toEqual(saying(422, 'HTTP 404'))
    expect(await refused({ issuer: `${provider.issuer}/other`, clientSecret: '' })).toEqual(saying(422, 'secret'))
    expect((await register({ name: 'Renamed', clientSecret: '' })).status).toBe(204)
    await personIn(await enter({ sub: 'after the change' }, (await newClass()).code))
  })

  it('says that a secret is wrong, without quoting or logging it', async () => {
    await register({ clientSecret: 'mistyped' })
    using warn = vi.spyOn(test.school.log, 'warn')
    const refused = await refusal(await enter({ sub: 'anybody' }))
    expect(refused).toEqual(saying(400, 'client ID or secret'))
    expect(warn).toHaveBeenCalledOnce()
    expect(JSON.stringify([refused, warn.mock.calls])).not.toContain('mistyped')
  })

  it('[SC63] takes a place on the roster by the claim or a verified address, and signs in afterwards', async () => {
    const roster =
      'Name,Student number,Email\nLearner One,1001,one@college.example\nLearner Two,1002,two@college.example'
    const { id, instructor, code } = await newClass(roster)
    expect(await refusal(await enter({ sub: '1' }))).toEqual(saying(404, 'invitation link'))
    const two = { sub: '2', name: 'Learner Two', email: 'Two@college.example' }
    expect(await refusal(await enter({ ...two, email_verified: false }, code))).toEqual(saying(422, 'verified'))
    expect(await refusal(await enter({ sub: '3', number: 1003 }, code))).toEqual(saying(422, '1003'))
    const one = await personIn(
      await enter({ sub: '1', given_name: 'Learner', family_name: 'One', number: [1001] }, code),
    )
    await personIn(await enter({ ...two, email_verified: true }, code))
    expect((await enter({ ...two, sub: '4', email_verified: true }, code)).status).toBe(409)
    expect(await test.json(instructor, 'GET', `/api/classes/${id}/members`)).toMatchObject({ notJoined: [] })
    const { account } = await personIn(await enter({ sub: '1' }))
    expect(account).toMatchObject({ id: one.id, name: 'Learner One', classes: [{ id, role: 'learner' }] })
  })

  it('[SC176] [SC177] needs a personal link for a place that it cannot vouch for, whatever the name', async () => {
    const { id, instructor, code } = await newClass('Name,Student number\nLearner One,2001\nLearner Two,2002')
    const path = `/api/classes/${id}`
    const [codes, one] = [await downloadCodes(test, instructor, path), { sub: 'unnumbered', name: 'Learner One' }]
    await test.json(instructor, 'PUT', path, { name: 'A class', isOpen: true })
    for (const common of [code, id])
      expect(await refusal(await enter(one, common))).toEqual(saying(422, 'personal link'))
    const first = await personIn(await enter(one, codes['Learner One']))
    const second = await personIn(await enter({ sub: 'numbered', name: 'Dos', number: 2002 }, id))
    expect((await accept(codes['Learner Two']!)).status).toBe(410)
    expect((await test.json<Roster>(instructor, 'GET', `${path}/members`)).members).toMatchObject([
      { id: second.id, entry: { name: 'Learner Two' }, isNameConfirmed: true },
      { id: instructor.id },
      { id: first.id, entry: { name: 'Learner One' } },
    ])
  })

  it('[SC176] [SC179] gives a member their place on a roster that is imported later, by their name or their number', async () => {
    const { id, instructor, code } = await newClass()
    const people = [
      { sub: 'by name', name: 'Learner One' },
      { sub: 'by number', name: 'Dos', number: 3002 },
    ]
    for (const person of people) await personIn(await enter(person, code))
    const base64 = btoa('Name,Student number\nLearner One,3001\nLearner Two,3002')
    await test.json(instructor, 'PUT', `/api/classes/${id}/roster`, { name: 'roster.csv', base64 })
    const roster = () => test.json<Roster>(instructor, 'GET', `/api/classes/${id}/members`)
    expect(await roster()).toMatchObject({ claims: [], notJoined: [{ name: 'Learner Two' }] })
    await personIn(await enter(people[1]!, code))
    expect((await roster()).notJoined).toEqual([])
  })

  /** Entra ID has everything in its ID token, and never says that an address is verified. */
  const fromEntra = (oid: string, more: object = {}) => {
    provider.lies = { tid: 'tenant', oid, name: 'Learner One', email: 'One@college.example', ...more }
    return { sub: `${oid} for the first application` }
  }

  it('[SC63] trusts Entra ID’s addresses in the domains that the owner names, except those of guests', async () => {
    const { code } = await newClass('Name,Email\nLearner One,one@college.example')
    expect(await refusal(await enter(fromEntra('a'), code))).toEqual(saying(422, 'add the college’s email domains'))
    expect(await refusal(await register({ domains: 'college' }))).toEqual(saying(422, 'such as college.example'))
    await register({ domains: '@College.example, other.example', numberClaim: '' })
    for (const guest of [{ idp: 'https://elsewhere.example' }, { acct: 1 }, { xms_edov: false }])
      expect((await enter(fromEntra('guest', guest), code)).status).toBe(422)
    await personIn(await enter(fromEntra('a', { email: undefined, preferred_username: 'one@college.example' }), code))
  })

  it('keeps Entra ID’s accounts when UserInfo is down, and when their subjects change', async () => {
    provider.isUserInfoDown = true
    const { id } = await personIn(await enter(fromEntra('b'), (await newClass()).code))
    expect((await personIn(await enter({ sub: 'for the second application' }))).id).toBe(id)
    fromEntra('c')
    expect((await enter({ sub: 'somebody else' })).status).toBe(404)
  })

  it('needs UserInfo to join, if the ID token has no details, but not to sign in', async () => {
    const { id } = await personIn(await enter({ sub: 'early', name: 'Learner One' }, (await newClass()).code))
    provider.isUserInfoDown = true
    expect((await personIn(await enter({ sub: 'early' }))).id).toBe(id)
    expect(await refusal(await enter({ sub: 'late' }, (await newClass()).code))).toEqual(saying(400, 'HTTP 503'))
  })

  it('asks for the metadata of an application that has its own signing key', async () => {
    const issuer = `${provider.issuer}?appid=00-ab`
    await register({ issuer: `${provider.issuer}/.well-known/openid-configuration?appid=00-ab` })
    expect(await test.json(owner, 'GET', '/api/oidc/provider')).toMatchObject({ issuer })
    await personIn(await enter({ sub: 'mapped' }, (await newClass()).code))
    expect(provider.discoveryQuery).toBe('appid=00-ab')
  })

  it('admits only the college’s domains, if the owner says so', async () => {
    expect((await register({ isDomainRequired: true })).status).toBe(422)
    await register({ domains: 'college.example', isDomainRequired: true })
    const { code } = await newClass()
    const person = (email: string) => ({ sub: email, email, email_verified: true })
    for (const email of ['me@mail.example', 'me@college.example.org', 'me@evil.example@college.example'])
      expect(await refusal(await enter(person(email), code))).toEqual(saying(403, 'only accounts from college.example'))
    await personIn(await enter(person('me@college.example'), code))
  })

  it('believes only Google’s `hd`, because a private account can have a college’s address', () => {
    const rules = { issuer: 'https://accounts.google.com', number_claim: '', domains: 'college.example' }
    const token = { iss: rules.issuer, sub: '1', email: 'one@college.example' }
    expect(readIdentity(rules, token, {})).toMatchObject({ email: '', isInDomain: false })
    expect(readIdentity(rules, { ...token, email_verified: true }, {}).isInDomain).toBe(false)
    expect(readIdentity(rules, { ...token, hd: 'college.example' }, {}).isInDomain).toBe(true)
  })

  it('[SC73] refuses the login of whoever used a shared computer before', async () => {
    const person = { sub: 'earlier learner' }
    await personIn(await enter(person, (await newClass()).code))
    provider.lies = { auth_time: (test.time - 10 * MINUTE) / 1000 }
    expect(await refusal(await finish(await visit(person, null, true)))).toEqual(saying(403, 'Sign out of College'))
    expect(provider.requests.at(-1)!.get('max_age')).toBe('0')
    await personIn(await enter(person))
    provider.lies = { auth_time: test.time / 1000 }
    await personIn(await finish(await visit(person, null, true)))
  })

  it('works once, for ten minutes, and only with the proof of the tab that began it', async () => {
    const person = { sub: 'careful' }
    await personIn(await enter(person, (await newClass()).code))
    const [own, other, once, late] = [
      await visit(person),
      await visit(person),
      await visit(person),
      await visit(person),
    ]
    expect(await refusal(await finish({ ...own, response: other.response }))).toEqual(saying(400, '"state"'))
    expect([(await finish(once)).status, (await finish(once)).status]).toEqual([200, 410])
    test.time += 10 * MINUTE
    expect((await finish(late)).status).toBe(410)
  })

  it.each([{ nonce: 'other' }, { aud: 'other' }, { iss: 'https://other.example' }, { exp: 1 }])(
    'refuses an ID token with %o',
    async (lies) => {
      provider.lies = lies
      const response = await enter({ sub: 'forged' }, (await newClass()).code)
      expect(await refusal(response)).toEqual(saying(400, `"${Object.keys(lies)[0]}"`))
    },
  )

  it('refuses an ID token that another key has signed', async () => {
    const { privateKey } = provider
    provider.privateKey = (await generateKeyPair('RS256')).privateKey
    const response = await enter({ sub: 'forged' }, (await newClass()).code)
    provider.privateKey = privateKey
    expect(await refusal(response)).toEqual(saying(400, 'signature'))
  })

  it('[SC21] is linked to one account, by the session that began it, until an instructor’s recovery code', async () => {
    const { id, instructor } = await newClass()
    const [own, other] = [await test.addPerson('learner', id), await test.addPerson('learner')]
    const link = async (begins: Person, ends = begins) =>
      (await test.send(ends, 'PUT', '/api/account/oidc', await visit({ sub: 'linked' }, begins))).status
    expect([await link(own, other), await link(own), await link(other)]).toEqual([410, 204, 409])
    expect(provider.requests.at(-1)!.get('prompt')).toBe('login')
    expect((await waysOf(own)).provider).toEqual({ name: 'College', isLinked: true })
    expect((await personIn(await enter({ sub: 'linked' }))).id).toBe(own.id)
    await test.json(instructor, 'POST', `/api/classes/${id}/members/${own.id}/recovery-code`)
    expect((await enter({ sub: 'linked' })).status).toBe(404)
  })

  it('[SC17] brings back the records of a deleted account', async () => {
    const { id, code } = await newClass()
    const person = { sub: 'returns', name: 'Learner One' }
    const learner = await personIn(await enter(person, code))
    const submission = { lesson: LESSON, files: { 'orders/main.py': '' } }
    await test.json(learner, 'PUT', `/api/classes/${id}/submissions/${learner.id}`, submission)
    await test.json(learner, 'POST', '/api/account/deletion', { name: 'Learner One' })
    const back = await personIn(await enter(person, code))
    expect(await test.json(back, 'GET', '/api/account/data')).toMatchObject({
      users: [{ id: learner.id, deleted_at: null }],
      submissions: [{ lesson: LESSON }],
    })
  })
})

/** Signs somebody in once more, with a recovery code. */
async function anotherSession(who: Person, isShort = false): Promise<Person> {
  const [code] = await test.json<string[]>(who, 'POST', '/api/account/recovery-codes')
  return personIn(await test.send(null, 'POST', '/api/sessions/recovery', { code, isShort }))
}

it('[SC72] an owner, like anybody, sees and ends their own sessions, and nobody else’s', async () => {
  const [own, stranger] = [await test.addPerson('owner'), await test.addPerson('owner')]
  const [phone, unused] = [await anotherSession(own), await anotherSession(own)]
  const agent = 'Mozilla/5.0 (Android 15; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0'
  const headers = { authorization: `Bearer ${phone.token}`, 'user-agent': agent }
  await test.app.fetch(new Request(`${ORIGIN}/api/account`, { headers }), { address: '192.0.2.1' })
  const { sessions, recoveryCodes } = await waysOf(own)
  expect([sessions, recoveryCodes]).toMatchObject([
    [{ isCurrent: true }, { browser: 'Firefox on Android', used: test.time, isCurrent: false }, { used: null }],
    5,
  ])
  expect((await test.send(stranger, 'DELETE', `/api/account/sessions/${sessions[1]!.id}`)).status).toBe(404)
  await test.json(own, 'DELETE', `/api/account/sessions/${sessions[1]!.id}`)
  expect([await statusOf(phone), await statusOf(unused)]).toEqual([401, 200])
  await test.json(own, 'DELETE', '/api/account/sessions')
  expect(await Promise.all([own, unused, stranger].map(statusOf))).toEqual([200, 401, 200])
})

it('[SC73] a short session lasts while it is used, and ends after four idle hours', async () => {
  const long = await test.addPerson('learner')
  const short = await anotherSession(long, true)
  for (const [minutes, status] of [
    [239, 200],
    [239, 200],
    [240, 401],
  ] as const) {
    test.time += minutes * MINUTE
    expect(await statusOf(short)).toBe(status)
  }
  expect((await waysOf(long)).sessions).toMatchObject([{ isCurrent: true, isShort: false }])
})
