import path from 'node:path'
import { SignJWT } from 'jose'
import { pino } from 'pino'
import type { Login } from '../../../src/contract/school-lti.ts'
import type { SignInResponse } from '../../../src/contract/school.ts'
import { Grader } from '../../../src/grading/grader.ts'
import { applyChange, planChange, type CourseChange } from '../../../src/school/course/change.ts'
import { createApp } from '../../../src/school/http/app.ts'
import { CLAIM } from '../../../src/school/lti/launch-message.ts'
import { sendScore } from '../../../src/school/lti/passback.ts'
import { SCOPES } from '../../../src/school/lti/services.ts'
import type { Jobs } from '../../../src/school/pg-boss.ts'
import { ROUTES } from '../../../src/school/routes.ts'
import { openSchool, readSchoolCourse } from '../../../src/school/school.ts'
import { gradeSubmission } from '../../../src/school/submissions/grading.ts'
import { diceOf, type Dice } from '../../../tools/grading/dice.ts'
import { ORIGIN, TestSchool, type Person } from '../fixture.ts'
import type { startPlatform } from '../lti-platform.ts'
import { EXAM } from '../tiny-exam.ts'
import { writeCourse } from './course.ts'
import { eveningOf, type Learner, type Lesson } from './model.ts'
import { cloneDatabase } from '../template.ts'

/** `subject`: who they are to the platform. `id`: their account, while the class has one. */
export interface Student extends Learner {
  subject: string
  id: string | null
  isDeleted: boolean
}

export const NAMES = ['Learner One', 'Learner Two', 'Learner Three']

const lessonCalled = (key: string, id: string): Lesson => ({
  ...{ key, id, isServed: true, extra: 0, version: 0, named: {}, own: null },
  yaml: { opens: null, due: null, late: 1, penaltyPerDay: 0, attempts: key === 'exam' ? 1 : null },
})

/** A school on disk with one class from a platform, and the model of the same term. */
export class Term extends TestSchool {
  readonly dice: Dice
  readonly lessons = [
    lessonCalled('a', '01-homework/01-a'),
    lessonCalled('b', '01-homework/02-b'),
    lessonCalled('exam', EXAM),
  ]
  readonly students = NAMES.map((name): Student => ({
    name,
    subject: name,
    id: null,
    isDeleted: false,
    work: {},
    decided: {},
  }))
  holdsCertificate = false
  owner!: Person
  /** The start of the class's routes. */
  path = ''
  readonly #root: string
  readonly platform: Awaited<ReturnType<typeof startPlatform>>

  constructor(seed: number, root: string, platform: Term['platform']) {
    super()
    this.dice = diceOf(seed, 'term')
    this.#root = root
    this.platform = platform
    this.time = eveningOf(20)
  }

  async begin(): Promise<void> {
    await cloneDatabase(path.join(this.#root, 'database'))
    await this.start()
    this.owner = await this.addPerson('owner')
    const { site } = this.platform
    const addresses = { authUrl: `${site}/auth`, tokenUrl: `${site}/token`, keysUrl: `${site}/keys` }
    await this.json(this.owner, 'POST', '/api/lti/platforms', {
      site,
      issuer: site,
      clientId: 'school',
      deployments: '1',
      ...addresses,
    })
    for (const lesson of this.lessons) await this.launch(this.students[0]!, lesson)
    await this.json(this.owner, 'PUT', this.path, { name: 'A class', isOpen: false, holdsCertificate: false })
  }

  /** Starts the school as `faultline serve` does, on the model's course. Returns what it has announced. */
  async start(renamed: string[] = []): Promise<CourseChange> {
    await this.school?.close()
    writeCourse(this.#root, this.lessons)
    const course = await readSchoolCourse(this.#root, path.join(this.#root, 'withheld'))
    const given = { course, log: pino({ level: 'error' }), now: () => this.time }
    this.school = await openSchool({ folder: path.join(this.#root, 'database') }, given)
    const change = await planChange(this.school, { seconds: 300, renamed })
    await applyChange(this.school, change)
    this.forgetRates()
    return change
  }

  /** The limit on requests counts real minutes. */
  forgetRates(): void {
    this.app = createApp(this.school, ORIGIN, ROUTES)
  }

  /** A learner opens an activity in the platform. */
  async launch(student: Student, { id, key } = this.lessons.at(-1)!): Promise<Person> {
    const { site, privateKey } = this.platform
    const request = Buffer.from(`iss=${site}&login_hint=1`).toString('base64url')
    const { url, state, proof } = await this.json<Login>(null, 'POST', '/api/lti/logins', { request })
    const claims = {
      ...{
        iss: site,
        aud: 'school',
        sub: student.subject,
        name: student.name,
        iat: this.time / 1000,
        exp: this.time / 1000 + 60,
      },
      nonce: new URL(url).searchParams.get('nonce'),
      [`${CLAIM}version`]: '1.3.0',
      [`${CLAIM}message_type`]: 'LtiResourceLinkRequest',
      [`${CLAIM}deployment_id`]: '1',
      [`${CLAIM}roles`]: ['http://purl.imsglobal.org/vocab/lis/v2/membership#Learner'],
      [`${CLAIM}context`]: { id: 'course' },
      [`${CLAIM}custom`]: { lesson: id },
      'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': { scope: [SCOPES.score], lineitem: `${site}/${key}` },
    }
    const id_token = await new SignJWT(claims).setProtectedHeader({ alg: 'RS256' }).sign(privateKey)
    const form = new Request(`${ORIGIN}/lti/launch`, { method: 'POST', body: new URLSearchParams({ state, id_token }) })
    const receipt = (await this.app.fetch(form, { address: '192.0.2.1' })).headers.get('location')!.split('/').at(-1)
    const { session } = await this.json<{ session: SignInResponse }>(null, 'POST', '/api/lti/launches', {
      state,
      proof,
      receipt,
    })
    this.path = `/api/classes/${session.account.classes[0]!.id}`
    Object.assign(student, { id: session.account.id, isDeleted: false })
    return { id: session.account.id, token: session.token }
  }

  /** Runs the jobs of a queue until it is empty. */
  async #drain<Name extends keyof Jobs>(name: Name, run: (data: Jobs[Name]) => Promise<void>): Promise<void> {
    const { boss } = this.school.queue
    for (let jobs; (jobs = await boss.fetch<Jobs[Name]>(name, { batchSize: 100 })).length > 0;)
      for (const { id, data } of jobs) {
        await run(data)
        await boss.complete(name, id)
      }
  }

  gradeAll(): Promise<void> {
    const attempt = { jobs: 1, seconds: 300, ended: new AbortController().signal, isLast: true }
    return this.#drain('grade', (job) => gradeSubmission(this.school, job, new Grader(), attempt))
  }

  sendScores(): Promise<void> {
    return this.#drain('passback', (job) => sendScore(this.school, job, true))
  }
}
