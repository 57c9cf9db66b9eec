import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import { describe, expect, it } from 'vitest'
import type { Effect, ExceptionEffect } from '../../src/contract/school-actions.ts'
import type { OwnStanding } from '../../src/contract/school-learner.ts'
import type { ClassLessons, Upload } from '../../src/contract/school-lessons.ts'
import type { Regrade } from '../../src/contract/school-teach.ts'
import { action } from '../../src/school/actions/action.ts'
import { attachTriggers } from '../../src/school/actions/triggers.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { moveRecords } from '../../src/school/course/rename.ts'
import { factsChanged } from '../../src/school/grades/changes.ts'
import { recordEvents } from '../../src/school/grades/events.ts'
import { createApp } from '../../src/school/http/app.ts'
import { recordRegrade } from '../../src/school/regrades/results.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { whyNoPostgres } from '../../tools/school/postgres.ts'
import { gradedClass, readTables, type Request } from './actions-class.ts'
import { candidate, examClass } from './candidate.ts'
import { skipProof } from './editions.ts'
import { LESSON, ORIGIN, useSchool, type Person } from './fixture.ts'
import { addGraded } from './grades.ts'
import { HELLO, helloFolder } from './lesson-folders.ts'
import { examCourse } from './tiny-exam.ts'

/** The changing routes of the staff that are no actions, each with its reason. The manual has the same list. */
const CANNOT_BE_UNDONE = {
  'POST /members/:user/recovery-code': 'The code has been handed out, and the old ways to sign in are destroyed.',
  'POST /invitations': 'The link has been handed out. It can be withdrawn.',
  'POST /invitations.csv': 'The links have been handed out. They can be withdrawn.',
  'DELETE /invitations': 'A link that has leaked must never work again.',
  'PUT /answers/:question': 'The learner may have read the answer.',
  'POST /badges/:badge/revocation': 'A revocation is public, and verifiers may have stored it.',
  'POST /badges/:badge/replacement': 'The learner can at once get the new badge, which is public.',
  'POST /copies': 'It makes another class, which can be archived, and changes nothing in this one.',
  'PUT /regrades/:part/:name': 'It only prepares a regrade, which can be discarded.',
  'DELETE /regrades/:part/:name': 'It only discards a regrade that has changed nothing.',
  'POST /uploads': 'It only prepares an edition, which can be discarded.',
  'DELETE /uploads/:upload': 'It only discards an upload that no learner has seen.',
  'PUT /defences/:part/:name/code': 'The code has been read out, and lasts only minutes.',
  'POST /defences/:part/:name/draws/:user': 'It replaces challenges that nobody has seen.',
  'POST /defence-sittings/:sitting/replays': 'It marks again for comparison, and changes no grade.',
  'POST /lti/roster': 'The platform decides who is in the class, and would say so again.',
  'POST /lti/scores': 'The scores have been sent.',
}

it('[SC144] every change that the staff can make is an action, or has a reason not to be', () => {
  const others = ROUTES.filter(
    ({ method, access, isAction }) => method !== 'GET' && ['staff', 'instructor'].includes(access) && !isAction,
  )
  const names = others.map(({ method, path }) => `${method} ${path.replace('/api/classes/:class', '')}`)
  expect(names.sort()).toEqual(Object.keys(CANNOT_BE_UNDONE).sort())
})

const PAST = { due: Date.UTC(2026, 5), late: 0.5 }
const DEADLINE: Request = ['PUT', `/policies/${LESSON}`, PAST]
const DEFENCE: Request = [
  'PUT',
  `/defences/${LESSON}`,
  { minutes: 20, challenges: 3, opens: null, due: null, timeZone: null },
]
const RUBRIC: Request = [
  'PUT',
  `/rubrics/${LESSON}`,
  { rubric: { pointsMax: 4, startsFull: false, items: [] }, follows: 0, holdsResults: true },
]
const WITHDRAWAL: Request = ['PUT', `/lessons/${LESSON}/withdrawal`, { countsFor: 'nobody' }]
const decision = ({ id }: Person, body: object): Request => ['PUT', `/members/${id}/lessons/${LESSON}`, body]
const scheme = (change: object): Request => ['PUT', '/scheme', { lessons: { [LESSON]: change } }]
const roster = (rows: string): Request => [
  'PUT',
  '/roster',
  { name: 'a.csv', base64: btoa(`Name,Student number\n${rows}`) },
]

describe.for(['embedded', 'server'] as const)('with the %s database', (database) => {
  const needs = database === 'server' ? ' (needs PostgreSQL)' : ''
  describe.skipIf(database === 'server' && whyNoPostgres())(`an action${needs}`, () => {
    const test = useSchool([], {}, examCourse([LESSON]), database)
    type Made = Awaited<ReturnType<typeof gradedClass>>

    const standingOf = async ({ path }: Made, who: Person) =>
      (await test.json<OwnStanding[]>(who, 'GET', `${path}/standings`)).find(({ lesson }) => lesson === LESSON)!

    async function moveTo({ instructor, one }: Made): Promise<[Request, string]> {
      const to = await test.addClass('Section B')
      await enrol(test.school.db, to, instructor.id, 'instructor', test.time)
      return [['PUT', `/members/${one.id}/class`, { to }], to]
    }

    async function publication({ act }: Made): Promise<Request> {
      const { id } = await act<Upload>(['POST', '/uploads', { folder: helloFolder(), basedOn: null }])
      await skipProof(test, id, helloFolder())
      return ['POST', `/uploads/${id}/publication`, { basedOn: null }]
    }

    /** It gives everybody 9 points, and a message that has a NUL. */
    async function regrade({ id: classId, act }: Made): Promise<Request> {
      const { db } = test.school
      await act(['PUT', `/regrades/${LESSON}`])
      const { id } = await act<Regrade>(['GET', `/regrades/${LESSON}`])
      const grade = { points: 9, pointsMax: 11, problem: 'a\0b', checks: [] }
      for (const one of await db.selectFrom('submissions').selectAll().where('class_id', '=', classId).execute())
        await recordRegrade(db, id, one, { key: randomUUID(), grade, checks: '' })
      return ['POST', `/regrades/${LESSON}/application`, { id }]
    }

    const after =
      (first: Request, second: Request) =>
      ({ act }: Made) =>
        act(first).then(() => second)

    /** Each has the names of the learners in its effect. */
    const ACTIONS: Record<string, [string, (made: Made) => Request | Promise<Request>]> = {
      'a decision': ['One', ({ one }) => decision(one, { points: 7, comment: 'Better.' })],
      'a deadline': ['One Two', () => DEADLINE],
      'a return to the course’s rules': ['One Two', after(DEADLINE, ['DELETE', `/policies/${LESSON}`])],
      'a weight': ['One Two', () => scheme({ weight: 2 })],
      'holding results back': ['One Two', () => scheme({ release: 'on-request' })],
      'a rubric': ['One Two', () => RUBRIC],
      'a standing extension': [
        'One',
        async ({ one, act }) => {
          await act(DEADLINE)
          return ['PUT', `/members/${one.id}/accommodation`, { extraDays: 365, extraMinutes: 0, excusedUntil: null }]
        },
      ],
      'a move': ['One One', async (made) => (await moveTo(made))[0]],
      'a removal': ['One', ({ one }) => ['DELETE', `/members/${one.id}`]],
      'a role': ['One', ({ one }) => ['PUT', `/members/${one.id}/role`, { role: 'assistant' }]],
      'a name': ['', ({ one }) => ['PUT', `/members/${one.id}`, { name: 'Uno', entry: null }]],
      'a second roster': ['', after(roster('One,s1\nThree,s3'), roster('One,s1\nFour,s4'))],
      'a regrade': ['One Two', regrade],
      'a lesson’s place': [
        '',
        async (made) => {
          await made.act(await publication(made))
          const { parts } = await made.act<ClassLessons>(['GET', '/lessons'])
          return ['PUT', `/lessons/${HELLO}/place`, { part: parts[0]!.id, after: null }]
        },
      ],
      'a withdrawal': ['One Two', () => WITHDRAWAL],
      'a restored lesson': ['One Two', after(WITHDRAWAL, ['DELETE', `/lessons/${LESSON}/withdrawal`])],
      settings: ['', () => ['PUT', '', { name: 'Renamed', isOpen: true }]],
      archiving: ['', () => ['PUT', '/archive', { isArchived: true }]],
      'a cancelled defence': ['', after(DEFENCE, ['DELETE', `/defences/${LESSON}`])],
      'a defence': ['', () => DEFENCE],
    }

    it.for(Object.entries(ACTIONS))('[SC144, SC145, SC146] previews and undoes %s', async ([, [names, request]]) => {
      const made = await gradedClass(test)
      const { learners } = await made.expectUndoable(await request(made))
      expect(learners.map(({ learner }) => learner.name).join(' ')).toBe(names)
    })

    it('[SC144] says that a changed deadline releases held results, and that a pass is lost', async () => {
      const { id, two, act, preview } = await gradedClass(test)
      await act(scheme({ release: 'deadline' }))
      await act(['PUT', `/policies/${LESSON}`, { due: Date.UTC(2028, 0) }])
      const full = { points: 11, pointsMax: 11, isExcused: false, isPassed: true }
      expect(
        (await preview(['PUT', `/policies/${LESSON}`, { due: Date.UTC(2026, 5), late: 1 }])).learners[1],
      ).toMatchObject({
        ...{ learner: { id: two.id }, classId: id, total: { before: { total: 0 }, after: { total: 11 } } },
        lessons: [{ lesson: LESSON, before: { ...full, isHeld: true }, after: { ...full, isHeld: false } }],
      })
      const { learners, deadlines } = await preview<ExceptionEffect>(
        decision(two, { points: 3, extension: Date.UTC(2029, 0) }),
      )
      expect(learners[0]!.lessons).toMatchObject([{ before: { isPassed: true }, after: { isPassed: false } }])
      expect(deadlines).toMatchObject([{ before: Date.UTC(2028, 0), after: Date.UTC(2029, 0) }])
    })

    it('[SC144] lists a change beyond the learner whom the path names, and records nothing without a change', async () => {
      const { id, one, act, history } = await gradedClass(test)
      const everybody = action({
        ...({
          method: 'PUT',
          path: '/api/classes/:class/members/:user/all',
          access: 'instructor',
          what: 'test',
        } as const),
        async act({ school }, db) {
          await recordEvents(db, school.now(), [{ class_id: id, kind: 'class', text: 'Halved.' }])
          const summary = JSON.stringify({ points: 1, pointsMax: 11, checks: '' })
          await db.updateTable('submissions').set({ summary }).where('class_id', '=', id).execute()
          await factsChanged(db, { classId: id })
        },
      })
      test.app = createApp(test.school, ORIGIN, [...ROUTES, everybody])
      expect((await act(['PUT', `/members/${one.id}/all`])).learners).toHaveLength(2)
      expect(await act(['PUT', `/members/${one.id}/all`])).toEqual({ learners: [], notes: [], action: null })
      expect(await history()).toHaveLength(1)
    })

    it('[SC147] is not undone past a later change of the same thing, and names that', async () => {
      const { one, two, act, undoing, refusal, history, state } = await gradedClass(test)
      const before = await state()
      for (const [first, second, name] of [
        [decision(one, { points: 1 }), decision(one, { bonus: 2 }), 'decision'],
        [DEADLINE, ['PUT', `/policies/${LESSON}`, { attempts: 3 }], 'change of dates and rules'],
        [scheme({ weight: 2 }), scheme({ weight: 3 }), 'change of the scheme'],
      ] as const) {
        const [earlier, later, unrelated] = [
          await act(first),
          await act(second),
          await act(decision(two, { bonus: 1 })),
        ]
        expect(await refusal(undoing(earlier))).toMatch(
          new RegExp(`^409 .* the ${name} on 1 Jan 2027, 00:00 UTC later changed`),
        )
        for (const effect of [later, earlier, unrelated]) await act(undoing(effect))
        expect(await refusal(undoing(earlier))).toContain('already been undone')
      }
      expect((await state()).tables).toEqual(before.tables)
      expect((await history()).filter((entry) => entry.action?.isUndone)).toHaveLength(9)
    })

    it('[SC147] is undone once if two ask at the same time, and again after it has been brought back', async () => {
      const made = await gradedClass(test)
      const { one, act, undoing, refusal, history } = made
      const effect = await act(decision(one, { points: 1 }))
      const both = await Promise.all([refusal(undoing(effect)), refusal(undoing(effect))])
      expect(both.map((text) => text.slice(0, 3)).sort()).toEqual(['200', '409'])
      await act(undoing({ action: (await history()).find(({ kind }) => kind === 'undo')!.action!.id }))
      expect((await standingOf(made, one)).points).toBe(1)
      await act(undoing(effect))
      expect((await standingOf(made, one)).points).toBe(4)
    })

    it('[SC148] never hides what has been done since: in the new class, or in a new lesson', async () => {
      const made = await gradedClass(test)
      const { id, one, two, act, undoing, refusal, state } = made
      const [publish, before] = [await publication(made), await state()]
      const undone = await act(undoing(await act(publish)))
      expect(await state()).toEqual(before)
      const published = await act(undoing(undone))
      await test.json(two, 'PUT', `/api/classes/${id}/submissions/${randomUUID()}`, { lesson: HELLO, files: {} })
      expect(await refusal(undoing(published))).toMatch(/^409 .*Withdraw the lesson/)

      const [move, to] = await moveTo(made)
      const moved = await act(move)
      await addGraded(test, to, one)
      expect(await refusal(undoing(moved))).toMatch(/^409 One now has work .* Move them back/)
    })

    it('[SC148] takes back a reopening only until the candidate continues, and archives no running sitting', async () => {
      const inClass = await examClass(test)
      const send = ([method, within, body]: Request) =>
        test.json<Effect>(inClass.instructor, method, inClass.path + within, body)
      const undo = (effect: unknown) => send(['POST', `/actions/${(effect as Effect).action}/undo`])
      await send(['PUT', '/archive', { isArchived: true }])
      const broughtBack = await send(['PUT', '/archive', { isArchived: false }])
      const sat = await candidate(test, inClass)
      await expect(undo(broughtBack)).rejects.toThrow(/^409.*sitting an exam/)
      await sat.tell(1, { isHandedIn: true })
      await undo(await sat.reopen(5))
      await expect(sat.goOn()).rejects.toThrow(/^409/)
      const reopened = await sat.reopen(5)
      await sat.goOn()
      await expect(undo(reopened)).rejects.toThrow(/^409.*the same data has changed since/)
    })

    it('[SC148] takes back neither an attempt that has been used, nor the time of a running sitting', async () => {
      const sat = await candidate(test)
      const undo = (effect: unknown) =>
        test.json<Effect>(sat.instructor, 'POST', `${sat.path}/actions/${(effect as Effect).action}/undo`)
      expect((await undo(await sat.decide(sat.who, { extraMinutes: 5 }))).notes).toEqual([
        expect.stringContaining('keeps the extra time'),
      ])
      await sat.tell(1, { isHandedIn: true })
      await undo(await sat.decide(sat.who, { extraAttempts: 1 }))
      const granted = await sat.decide(sat.who, { extraAttempts: 1 })
      test.time++
      expect((await sat.begin()).status).toBe(200)
      await expect(undo(granted)).rejects.toThrow(/^409.*has since used an attempt/)
    })

    it('[SC148] does not delete a row to which something later refers', async () => {
      const { one, act, undoing, refusal } = await gradedClass(test)
      const { db } = test.school
      const effect = await act(decision(one, { points: 1 }))
      await sql`create table notes (decision integer primary key references decisions on delete cascade)`.execute(db)
      await attachTriggers(db)
      await sql`insert into notes select max(id) from decisions`.execute(db)
      expect(await refusal(undoing(effect))).toMatch(/^409/)
      await sql`drop table notes`.execute(db)
      expect(await refusal(undoing(effect))).toBe('200 ')
    })

    it('[SC149] is undone only by whoever could have done it, and not in an archive or after an upgrade', async () => {
      const made = await gradedClass(test)
      const { id, one, two, act, undoing, refusal, history } = made
      const [assistant, colleague] = [await test.addPerson('assistant', id), await test.addPerson('instructor', id)]
      const [theirs, own] = [await act(DEADLINE), await act(decision(two, { comment: 'Good.' }), assistant)]
      const offered = (await history(assistant)).filter((entry) => entry.action?.canUndo)
      expect(offered).toMatchObject([{ action: { id: own.action } }])
      expect(await refusal(undoing(theirs), assistant)).toMatch(/^403/)
      expect(await refusal(undoing(own), assistant)).toBe('200 ')
      expect(await (await gradedClass(test)).refusal(undoing(theirs))).toMatch(/^404/)

      const promoted = await act(['PUT', `/members/${two.id}/role`, { role: 'instructor' }])
      expect(await refusal(undoing(promoted), colleague)).toMatch(/^403 Only the school’s owner/)
      expect(await refusal(undoing(promoted))).toBe('200 ')
      const moved = await act((await moveTo(made))[0])
      expect(await refusal(undoing(moved), colleague)).toMatch(/^403 .*both classes/)
      expect((await test.send(one, 'GET', `${made.path}/standings`)).status).toBe(404)

      const archived = await act(['PUT', '/archive', { isArchived: true }])
      expect(await refusal(undoing(theirs))).toMatch(/^409 This class is archived/)
      await act(undoing(archived))
      await test.school.db.updateTable('actions').set({ migration: '000' }).where('id', '=', theirs.action).execute()
      expect(await refusal(undoing(theirs))).toMatch(/^409 .*predates an upgrade/)
    })

    it('[SC150] leaves no news for a learner who has looked in between, nor a regrade’s notice', async () => {
      const made = await gradedClass(test)
      const { one, act, undoing } = made
      const before = await standingOf(made, one)
      for (const request of [scheme({ release: 'on-request' }), await regrade(made)]) {
        const effect = await act(request)
        expect(await standingOf(made, one)).not.toEqual(before)
        await act(undoing(effect))
        expect(await standingOf(made, one)).toEqual(before)
      }
    })

    it('[SC150] has the scores sent again', async () => {
      const { id: class_id, one, act, undoing } = await gradedClass(test)
      const { db } = test.school
      const urls = { site: '', deployments: '', auth_url: '', token_url: '', keys_url: '' }
      const platform = db.insertInto('lti_platforms').values({ ...urls, issuer: class_id, client_id: '' })
      const { id: platform_id } = await platform.returning('id').executeTakeFirstOrThrow()
      await db.insertInto('lti_courses').values({ class_id, realm: class_id, context: '', platform_id }).execute()
      await db.insertInto('lti_identities').values({ user_id: one.id, realm: class_id, subject: '' }).execute()
      await db.insertInto('lti_columns').values({ class_id, lesson: LESSON, platform_id, url: '' }).execute()
      const scores = db.selectFrom('lti_scores').select('state').where('user_id', '=', one.id)
      for (const request of [decision(one, { points: 1 }), DEADLINE]) {
        const effect = await act(request)
        await db.updateTable('lti_scores').set({ state: 'sent' }).execute()
        await act(undoing(effect))
        expect(await scores.execute()).toEqual([{ state: 'waiting' }])
      }
    })

    it('[SC151] follows a renamed lesson, and keeps nothing of an erased account', async () => {
      const made = await gradedClass(test)
      const { id, one, two, act, undoing, history } = made
      const { db } = test.school
      const regraded = await act(await regrade(made))
      const [decided, before] = [await act(decision(two, { points: 1 })), await readTables(test)]
      const rename = (from: string, to: string) => db.transaction().execute((trx) => moveRecords(trx, from, to))
      await rename(LESSON, 'other/name')
      const undone = await act(undoing(decided))
      expect(await history()).toContainEqual(expect.objectContaining({ kind: 'decision', lesson: 'other/name' }))
      await rename('other/name', LESSON)
      await act(undoing(undone))
      expect(await readTables(test)).toEqual(before)

      expect(JSON.stringify(await test.json(one, 'GET', '/api/account/data'))).toContain('"action_rows":[]')
      const renamed = await act(['PUT', `/members/${one.id}`, { name: 'Uno', entry: null }])
      await test.json(one, 'POST', '/api/account/deletion', { name: 'Uno' })
      expect(await made.refusal(undoing(renamed))).toMatch(/^409 .*nothing left to undo/)
      await test.json(await test.addPerson('owner'), 'DELETE', `/api/deleted-accounts/${one.id}`)
      const { rows } = await sql<{
        all: string
      }>`select string_agg(action_rows::text, '') as "all" from action_rows`.execute(db)
      expect([one.id, made.submission, two.id].map((text) => rows[0]!.all.includes(text))).toEqual([false, false, true])
      await act(undoing(regraded))
      const left = db.selectFrom('submissions').select('summary').where('class_id', '=', id)
      expect(await left.execute()).toMatchObject([{ summary: { points: 11 } }])
    })
  })
})
