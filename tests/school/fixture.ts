import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { pino } from 'pino'
import { afterAll, beforeAll } from 'vitest'
import { signIn } from '../../src/school/accounts/sessions.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { createApp, type App } from '../../src/school/http/app.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { openSchool, readSchoolCourse, type School } from '../../src/school/school.ts'
import type { Role } from '../../src/contract/school.ts'
import { applyChange, planChange } from '../../src/school/course/change.ts'
import { temporaryPostgres, type TemporaryPostgres } from '../../tools/school/postgres.ts'
import { cloneDatabase } from './template.ts'

export const ORIGIN = 'https://school.example'
export const LESSON = '01-rest-apis/01-first-endpoint'

export interface Person {
  id: string
  token: string
}

/** A school whose clock stands still. Its requests pass through the whole app, but no socket. */
export class TestSchool {
  time = Date.UTC(2027, 0, 1)
  school!: School
  app!: App

  async open(course: string, withheld: string, url?: string): Promise<void> {
    const given = {
      course: await readSchoolCourse(course, withheld),
      log: pino({ level: 'error' }),
      now: () => this.time,
    }
    this.school = await openSchool(url ? { url } : await cloneDatabase(path.join(course, 'database')), given)
    await applyChange(this.school, await planChange(this.school, { seconds: 300 }))
    this.app = createApp(this.school, ORIGIN, ROUTES)
  }

  async send(who: Person | null, method: string, address: string, body?: unknown): Promise<Response> {
    const headers: Record<string, string> = who === null ? {} : { authorization: `Bearer ${who.token}` }
    const request = new Request(ORIGIN + address, {
      method,
      headers,
      body: body === undefined ? null : JSON.stringify(body),
    })
    return this.app.fetch(request, { address: '192.0.2.1' })
  }

  /** Throws if the request is refused. */
  async json<T>(...request: Parameters<TestSchool['send']>): Promise<T> {
    const response = await this.send(...request)
    if (!response.ok) throw new Error(`${response.status} ${await response.text()}`)
    return (response.status === 204 ? undefined : await response.json()) as T
  }

  async addClass(name = 'A class'): Promise<string> {
    const added = this.school.db.insertInto('classes').values({ name, created_at: new Date(this.time) })
    return (await added.returning('id').executeTakeFirstOrThrow()).id
  }

  /** Has a class show the results of a lesson that would be held back by default. */
  async releaseAtOnce(class_id: string, lesson: string): Promise<void> {
    const scheme = JSON.stringify({ release: 'at-once' })
    await this.school.db.insertInto('lesson_schemes').values({ class_id, lesson, scheme }).execute()
  }

  /** Adds somebody who is signed in, without a passkey. Their name is confirmed if they start in a class. */
  async addPerson(role: Role | 'owner', inClass?: string, name: string = role): Promise<Person> {
    const { db } = this.school
    const user = db.insertInto('users').values({
      name,
      is_name_confirmed: inClass !== undefined,
      is_owner: role === 'owner',
      created_at: new Date(this.time),
    })
    const { id } = await user.returning('id').executeTakeFirstOrThrow()
    if (role !== 'owner' && inClass !== undefined) await enrol(db, inClass, id, role, this.time)
    return { id, token: (await signIn(db, id, this.time)).token }
  }
}

/** Opens one school for a file's tests, with these built-in lessons. `withheld`: the files of that folder. `own`: files of the course. */
export function useSchool(
  lessons = [LESSON],
  withheld: Record<string, string> = {},
  own: Record<string, string> = {},
  database: 'embedded' | 'server' = 'embedded',
): TestSchool {
  const test = new TestSchool()
  let root = ''
  let postgres: TemporaryPostgres | undefined
  beforeAll(async () => {
    root = fs.mkdtempSync(path.join(os.tmpdir(), 'school-'))
    const files = {
      'lessons/course.yaml': JSON.stringify({
        title: 'A course',
        parts: [{ title: 'First', lessons: lessons.map((id) => `faultline/${id}`) }],
      }),
      ...Object.fromEntries(
        Object.entries({ 'grading.yaml': '', ...withheld }).map(([name, text]) => [`withheld/${name}`, text]),
      ),
      ...own,
    }
    for (const [name, text] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(path.join(root, name)), { recursive: true })
      fs.writeFileSync(path.join(root, name), text)
    }
    if (database === 'server') postgres = await temporaryPostgres()
    await test.open(root, path.join(root, 'withheld'), postgres?.url)
  })
  afterAll(async () => {
    await test.school.close()
    await postgres?.end()
    fs.rmSync(root, { recursive: true })
  })
  return test
}
