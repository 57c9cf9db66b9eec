import path from 'node:path'
import { SignJWT } from 'jose'
import { pino } from 'pino'
import type { Login } from '../../../src/contract/school-lti.ts'
import type { SignInResponse } from '../../../src/contract/school.ts'
import { signIn } from '../../../src/school/accounts/sessions.ts'
import { applyChange, planChange, type CourseChange } from '../../../src/school/course/change.ts'
import { createApp } from '../../../src/school/http/app.ts'
import { CLAIM } from '../../../src/school/lti/launch-message.ts'
import { SCOPES } from '../../../src/school/lti/services.ts'
import { ROUTES } from '../../../src/school/routes.ts'
import { openSchool, readSchoolCourse } from '../../../src/school/school.ts'
import { diceOf, type Dice } from '../../../tools/grading/dice.ts'
import { ORIGIN, TestSchool, type Person } from '../fixture.ts'
import type { startPlatform } from '../lti-platform.ts'
import { writeCourse } from './course.ts'
import { runGrading, sendScores, takeJobs } from './jobs.ts'
import { eveningOf, isExam, type Lesson } from './model.ts'
import { hasRecords, NAMES, sectionCalled, type Account, type Section, type Student } from './section.ts'
import { cloneDatabase } from '../template.ts'

/** Each event happens in the school and in the model. */
export type Event = (term: Term) => Promise<void>

/** Events that belong together, and that chance alone would seldom put in a row. Each happens before the next is drawn. */
export type Story = (term: Term) => Iterable<Event>

const byName = (a: Student, b: Student): number => a.name.localeCompare(b.name)

/** A school on disk with two sections from a platform, and the model of the same term. */
export class Term extends TestSchool {
  readonly dice: Dice
  readonly accounts = NAMES.map((name): Account => ({ name, subject: name, id: null, isDeleted: false, home: 'A' }))
  readonly sections = ['A', 'B'].map((name) => sectionCalled(name, this.accounts))
  /** The one in which things happen. The getters below are about it. */
  section = this.sections[0]!
  owner!: Person
  readonly #root: string
  readonly platform: Awaited<ReturnType<typeof startPlatform>>

  constructor(seed: number, root: string, platform: Term['platform']) {
    super()
    this.dice = diceOf(seed, 'term')
    this.#root = root
    this.platform = platform
    this.time = eveningOf(20)
  }

  get other(): Section {
    return this.sections.find((one) => one !== this.section)!
  }

  get path(): string {
    return this.section.path
  }

  get lessons(): Lesson[] {
    return this.section.lessons
  }

  /** Those whom the platform has here. They join when they open an activity. */
  get students(): Student[] {
    return this.section.students.filter(({ account }) => account.home === this.section.name)
  }

  get members(): Student[] {
    return this.section.students.filter(({ place }) => place === 'member').sort(byName)
  }

  get former(): Student[] {
    return this.section.students.filter((one) => one.place !== 'member' && hasRecords(one)).sort(byName)
  }

  get homework(): Lesson[] {
    return this.lessons.filter((lesson) => !isExam(lesson))
  }

  /** A lesson that has left the course without a trace is not in the gradebook. */
  get inGradebook(): Lesson[] {
    return this.lessons.filter(({ id }) => this.school.syllabus.has(id))
  }

  /** What each section has of somebody. */
  everywhere({ account }: Student): Student[] {
    return this.sections.flatMap(({ students }) => students.filter((one) => one.account === account))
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
    for (this.section of this.sections) {
      const instructor = { name: 'Instructor', subject: 'instructor' }
      for (const column of [...this.lessons, { id: 'total', key: 'total' }])
        this.section.path = `/api/classes/${(await this.#launch(instructor, 'Instructor', column)).classId}`
      await this.json(this.owner, 'PUT', this.path, { name: this.section.name, isOpen: false, holdsCertificate: false })
    }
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

  /** Unlike a launch, this changes nothing that grades or scores depend on. */
  async sessionOf(id: string): Promise<Person> {
    return { id, token: (await signIn(this.school.db, id, this.time)).token }
  }

  /** A learner opens an activity in the platform. */
  async launch(student: Student): Promise<Person> {
    const { session } = await this.#launch(student.account, 'Learner', this.lessons.at(-1)!)
    student.place = 'member'
    Object.assign(student.account, { id: session.account.id, isDeleted: false })
    return { id: session.account.id, token: session.token }
  }

  async #launch(
    { name, subject }: Pick<Account, 'name' | 'subject'>,
    role: 'Learner' | 'Instructor',
    { id, key }: Pick<Lesson, 'id' | 'key'>,
  ): Promise<{ session: SignInResponse; classId: string }> {
    const { site, privateKey } = this.platform
    const request = Buffer.from(`iss=${site}&login_hint=1`).toString('base64url')
    const { url, state, proof } = await this.json<Login>(null, 'POST', '/api/lti/logins', { request })
    const claims = {
      ...{
        iss: site,
        aud: 'school',
        sub: subject,
        name,
        iat: this.time / 1000,
        exp: this.time / 1000 + 60,
      },
      nonce: new URL(url).searchParams.get('nonce'),
      [`${CLAIM}version`]: '1.3.0',
      [`${CLAIM}message_type`]: 'LtiResourceLinkRequest',
      [`${CLAIM}deployment_id`]: '1',
      [`${CLAIM}roles`]: [`http://purl.imsglobal.org/vocab/lis/v2/membership#${role}`],
      [`${CLAIM}context`]: { id: this.section.name },
      [`${CLAIM}custom`]: { lesson: id },
      'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': {
        scope: [SCOPES.score],
        lineitem: `${site}/${this.section.name}/${key}`,
      },
    }
    const id_token = await new SignJWT(claims).setProtectedHeader({ alg: 'RS256' }).sign(privateKey)
    const form = new Request(`${ORIGIN}/lti/launch`, { method: 'POST', body: new URLSearchParams({ state, id_token }) })
    const receipt = (await this.app.fetch(form, { address: '192.0.2.1' })).headers.get('location')!.split('/').at(-1)
    return this.json(null, 'POST', '/api/lti/launches', { state, proof, receipt })
  }

  async gradeAll(): Promise<void> {
    for (const job of await takeJobs(this.school, 'grade')) await runGrading(this.school, job)
  }

  sendScores(): Promise<void> {
    return sendScores(this.school)
  }
}
