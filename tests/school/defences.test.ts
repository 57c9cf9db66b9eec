import { randomUUID } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { Challenge } from '../../src/contract/defence.ts'
import { CODE_MINUTES, toDefenceId, type DefenceRoll } from '../../src/contract/school-defences.ts'
import type { Offer } from '../../src/contract/school-teach.ts'
import { MINUTE as LAB_MINUTE } from '../../src/course/sitting/plan.ts'
import { Grader, type GradedCheck } from '../../src/grading/grader.ts'
import { signIn } from '../../src/school/accounts/sessions.ts'
import { settleAttempts } from '../../src/school/attempts/timed-attempt.ts'
import { moveRecords } from '../../src/school/course/rename.ts'
import { tryOut } from '../../src/school/database/try-out.ts'
import { recordDraw } from '../../src/school/defences/draw.ts'
import { DEFENCES } from '../../src/school/defences/end.ts'
import { runDefenceJob } from '../../src/school/defences/job.ts'
import { loadPractice } from '../../src/school/defences/practice.ts'
import { refreshAllDraws } from '../../src/school/defences/refresh-draws.ts'
import { createApp } from '../../src/school/http/app.ts'
import { DAY, MINUTE } from '../../src/school/limits.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { gradeSubmission } from '../../src/school/submissions/grading.ts'
import { readToken } from '../../src/course/certify/check-badge.ts'
import { whyNoPostgres } from '../../tools/school/postgres.ts'
import { DEFENCE, defenceClass, DEFENDED } from './defence-class.ts'
import { ORIGIN, useSchool, type Person } from './fixture.ts'
import { addGraded } from './grades.ts'

/** The challenges here are made up, and are marked without running anything. defence-marking.test.ts draws real ones. */

const [APPROVE, SKIP] = [{ kind: 'approve' }, { kind: 'skip' }] as const
const ATTEMPT = { jobs: 1, seconds: 60, ended: new AbortController().signal, isLast: true }

/** Only the last has a bug. */
function madeUp(count: number, name = 'own'): Challenge[] {
  return Array.from({ length: count }, (_, i): Challenge => {
    const change = { file: 'orders/main.py', source: `# Question ${i} \0` }
    const mistake = { ...change, source: 'SECRET mistake' }
    const bug = { mistake, change, twin: mistake, line: 1, symptom: 'SECRET symptom', proof: [] }
    return {
      id: `SECRET ${name} ${i}`,
      question: { kind: 'review', change, options: ['A', 'B'], offers: { tokens: [], faults: [] } },
      ...(i === count - 1 && { bug }),
    }
  })
}

const failing = (id: string): { points: number; checks: GradedCheck[] } => ({
  points: 1,
  checks: [{ id, title: '', seed: 1, outcome: 'failed', points: 1, hidden: false, hash: '', message: '', hint: '' }],
})

for (const database of ['embedded', 'server'] as const)
  describe.skipIf(database === 'server' && whyNoPostgres())(
    database === 'server' ? 'on a server (needs PostgreSQL)' : 'in the embedded database',
    () => {
      const test = useSchool([DEFENDED], {}, {}, database)

      /** A class whose defence has three challenges. */
      async function scheduled(terms: object = {}, holdsResults = false) {
        const made = await defenceClass(test, { holdsResults })
        await made.schedule({ challenges: 3, ...terms })
        async function draw(who: Person, challenges = madeUp(3)) {
          await refreshAllDraws(test.school)
          const practice = await loadPractice(test.school.db, who.id, DEFENDED)
          await recordDraw(test.school, await made.rowOf(who), challenges, 3, practice)
        }
        async function handedIn(grade: object = {}) {
          const who = await test.addPerson('learner', made.classId)
          await addGraded(test, made.classId, who, { lesson: DEFENDED, ...grade })
          return who
        }
        async function ready() {
          const who = await handedIn()
          await draw(who)
          return who
        }
        async function mark(who: Person) {
          const all = test.school.db.selectFrom('submissions').select('id').where('user_id', '=', who.id)
          for (const { id } of await all.where('key', 'is', null).execute())
            await gradeSubmission(test.school, { submission: id }, new Grader(), ATTEMPT)
        }
        /** Earns 2 points. */
        async function sit(who: Person) {
          const sitting = await made.begin(who)
          for (const [i, answer] of [APPROVE, APPROVE, SKIP].entries()) await sitting.answer(i, answer)
          await mark(who)
          return sitting
        }
        return { ...made, draw, handedIn, ready, mark, sit }
      }
      const onAnotherDevice = async ({ id }: Person) => ({
        id,
        token: (await signIn(test.school.db, id, test.time)).token,
      })

      it('[DF22] says who is ready, and lets nobody else begin', async () => {
        const { classId, ready, handedIn, draw, listed, enter, open, own, decide } = await scheduled()
        const [tooShort, shorter, excused] = [await handedIn(), await handedIn(), await handedIn()]
        await draw(tooShort, madeUp(1))
        await draw(shorter, madeUp(2))
        await decide(excused, { excused: true })
        const cases = [
          [await test.addPerson('learner', classId), 'missing', '409', 'not handed in'],
          [await handedIn(failing('checks/test_a.py::test_a')), 'failing', '409', 'fails a check'],
          [await handedIn(failing('checks/withheld/test_a.py::test_a')), 'drawing', '409', 'still preparing'],
          [tooShort, 'too-short', '409', 'too short'],
          [excused, 'excused', '409', 'do not have to'],
          [shorter, 'ready', '204', ''],
          [await ready(), 'ready', '204', ''],
        ] as const
        const code = await open()
        for (const [who, readiness, status, why] of cases) {
          expect((await listed(who)).readiness).toBe(readiness)
          expect((await own(who)).readiness).toBe(readiness === 'drawing' ? 'ready' : readiness)
          expect(await enter(who, code)).toMatch(new RegExp(`^${status} .*${why}`))
        }
      })

      it('[DF21] draws again for a better hand-in, for other terms and after practice, but not without end', async () => {
        const { classId, handedIn, draw, rowOf, listed, schedule } = await scheduled()
        const who = await handedIn({ points: 1 })
        await draw(who)
        const seeds = [(await rowOf(who)).seed]
        const isDrawnAgain = async () => {
          const isNew = (await listed(who)).readiness === 'drawing'
          if (isNew) seeds.push((await rowOf(who)).seed)
          if (isNew) await draw(who, madeUp(3, `draw ${seeds.length}`))
          return isNew
        }
        await addGraded(test, classId, who, { lesson: DEFENDED, points: 0 })
        expect(await isDrawnAgain()).toBe(false)
        const better = await addGraded(test, classId, who, { lesson: DEFENDED })
        expect([await isDrawnAgain(), (await rowOf(who)).work_id]).toEqual([true, better])
        await schedule({ challenges: 4 })
        expect(await isDrawnAgain()).toBe(true)

        let follows = 0
        const practise = async (id: string) => {
          const value = { lessonId: DEFENDED, passed: [], total: 0, points: 0, pointsMax: 0, practised: [id] }
          follows = (await test.json<{ revision: number }>(who, 'PUT', `/api/progress/${DEFENDED}`, { follows, value }))
            .revision
          return isDrawnAgain()
        }
        expect(await practise('something else')).toBe(false)
        for (const isNew of [true, true, false])
          expect(await practise((await rowOf(who)).challenge_ids![0]!)).toBe(isNew)
        expect(new Set(seeds).size).toBe(5)
      })

      it('[DF23] admits only with the present code, and slows down guessing', async () => {
        const { ready, enter, open, set, schedule, refusal, address, classId } = await scheduled()
        const [who, other] = [await ready(), await ready()]
        expect(await enter(who, '')).toContain('closed')
        const [old, code] = [await open(), await open()]
        expect(await enter(other, old)).toMatch(/^422/)
        const guesses = await Promise.all(Array.from({ length: 8 }, (_, i) => enter(who, String(i))))
        expect(guesses.map((one) => one.slice(0, 3)).sort()).toEqual([...Array(5).fill('422'), ...Array(3).fill('429')])
        expect(await enter(who, code)).toContain('too many wrong codes')
        expect(await enter(other, ` ${code.slice(0, 4)} ${code.slice(4)}`)).toBe('204 ')

        test.time += CODE_MINUTES * MINUTE
        expect(await enter(who, code)).toContain('closed')
        const next = await open()
        await schedule({ challenges: 3, opens: test.time + MINUTE })
        expect(await enter(who, next)).toContain('later time')
        await set(`defences/${DEFENDED}/code`, { isOpen: false })
        expect(await enter(who, next)).toContain('closed')
        expect(
          await refusal(await test.addPerson('assistant', classId), 'PUT', `${address}/code`, { isOpen: true }),
        ).toBe('204 ')
      })

      it('[DF24] locks a prediction before its proof, keeps answers final, and resumes elsewhere', async () => {
        const { ready, begin, own, enter, open, listed } = await scheduled()
        const [who, stranger] = [await ready(), await ready()]
        const { predict, answer, challenges } = await begin(who)
        const proved = (prediction: number) => ({ kind: 'bug' as const, prediction, proof: [] })
        expect(await answer(0, proved(1))).toContain('Lock your prediction')
        expect(await answer(0, { kind: 'tests', source: '' })).toMatch(/^422/)
        expect([await predict(0, 2), await predict(1, 0)].map((one) => one.slice(0, 3))).toEqual(['422', '409'])
        expect([await predict(0, 1), await predict(0, 1)]).toEqual(['204 ', '204 '])
        for (const refused of [predict(0, 0), answer(0, APPROVE), answer(0, SKIP), answer(0, proved(0))])
          expect(await refused).toContain('is locked')
        expect(await answer(0, SKIP, stranger)).toMatch(/^404/)

        const phone = await onAnotherDevice(who)
        expect(await own(phone)).toMatchObject({ sitting: { isRunning: true }, present: null })
        expect(await answer(0, SKIP, phone)).toContain('another device')
        await enter(phone, await open())
        expect((await own(phone)).present).toEqual({ number: 0, question: challenges[0]!.question, prediction: 1 })
        expect(await answer(0, SKIP)).toContain('another device')
        expect([await answer(0, proved(1), phone), await answer(0, proved(1), phone)]).toEqual(['204 ', '204 '])
        expect(await answer(0, SKIP, phone)).toContain('Answers are final')
        expect((await own(phone)).present).toMatchObject({ number: 1, prediction: null })
        expect((await listed(who)).sittings[0]!.flags).toEqual(['The sitting moved to another device once.'])
      })

      it(
        '[DF24] [DF26] no route gives a candidate a secret before the end, or a result that is held back',
        { timeout: 240_000 },
        async () => {
          const { classId, ready, begin, rowOf, set, mark, open } = await scheduled()
          const who = await ready()
          const { id, seed, work_id } = await rowOf(who)
          const [part, name] = DEFENDED.split('/') as [string, string]
          async function walk(): Promise<string> {
            const texts: string[] = []
            const submission = (await rowOf(who)).submission_id ?? work_id
            // Some routes end the session, and one ends all others. So the one on which the defence runs only reads.
            const callers = [async () => who, () => onAnotherDevice(who)]
            for (const lesson of [name, toDefenceId(name)]) {
              // The limit on requests counts real minutes.
              test.app = createApp(test.school, ORIGIN, ROUTES)
              for (const { method, path } of ROUTES) {
                if (path === '/api/account/sessions') continue
                const values = { class: classId, user: who.id, sitting: id, submission, work: submission, number: '0' }
                const all: Record<string, string> = { ...values, part, name: lesson, lesson }
                const address = path.replace(/:(\w+)(\{.*?\})?/g, (_, key: string) => all[key] ?? randomUUID())
                const isRead = method === 'GET'
                const response = await test.send(
                  await callers[Number(!isRead)]!(),
                  method,
                  address,
                  isRead ? undefined : {},
                )
                expect([429, 500], path).not.toContain(response.status)
                texts.push(await response.text())
              }
            }
            return texts.join('\n')
          }
          const secretsIn = (text: string, ...more: string[]) =>
            ['SECRET', seed, ...more].filter((one) => text.includes(one))

          expect(secretsIn(await walk(), await open(), 'Question')).toEqual([])
          const { answer } = await begin(who)
          await answer(0, APPROVE)
          const running = await walk()
          expect(secretsIn(running, 'Question 0', 'Question 1', 'Question 2', 'harmless')).toEqual(['Question 1'])

          await set('scheme', { lessons: { [DEFENCE]: { release: 'on-request' } } })
          await answer(1, APPROVE)
          await answer(2, SKIP)
          await mark(who)
          const RESULTS = ['harmless', '"score"', '"points":2,', '"marks":[']
          expect(secretsIn(await walk(), ...RESULTS)).toEqual([])
          await set('scheme', { lessons: { [DEFENCE]: { release: 'at-once' } } })
          expect(secretsIn(await walk(), ...RESULTS)).toEqual(['SECRET', ...RESULTS])
        },
      )

      it('[DF25] keeps the time, with every kind of extra time, and can be reopened for what is left', async () => {
        const { ready, begin, own, set, decide, mark, standing, refusal, instructor, enter, open } = await scheduled()
        const who = await ready()
        await set(`members/${who.id}/accommodation`, { extraDays: 0, extraMinutes: 4, excusedUntil: null })
        const { answer, result, sitting } = await begin(who)
        const reopen = () => refusal(instructor, 'POST', `${sitting}/reopenings`, { minutes: 3, reason: 'No power.' })
        const minutesLeft = async () => (await own(who)).sitting!.left / LAB_MINUTE
        test.time += 10 * MINUTE
        expect(await minutesLeft()).toBe(14)
        await decide(who, { extraMinutes: 2 })
        await set(`policies/${DEFENCE}`, { due: null, late: 1, penaltyPerDay: 0, attempts: 1, extraMinutes: 1 })
        await decide(who, { extraMinutes: 0 })
        expect([await minutesLeft(), await reopen()]).toEqual([17, expect.stringContaining('still running')])

        test.time += 17 * MINUTE + 4000
        expect(await answer(0, APPROVE)).toBe('204 ')
        test.time += 1000
        expect(await answer(1, APPROVE)).toContain('is over')
        await settleAttempts(DEFENCES, test.school)
        await mark(who)
        expect(await result()).toMatchObject({ score: 1, size: 3, answers: [{ answer: APPROVE }] })

        expect(await reopen()).toMatch(/^200/)
        expect(await standing(who)).toMatchObject({ isReopened: true })
        test.time += DAY
        expect(await standing(who)).not.toHaveProperty('isReopened')
        expect(await enter(who, await open())).toContain('already')
        await reopen()
        await enter(who, await open())
        expect([await minutesLeft(), (await own(who)).present!.number]).toEqual([3, 1])
        await expect(result()).rejects.toThrow('still running')
        await answer(1, APPROVE)
        await answer(2, SKIP)
        await mark(who)
        expect(await standing(who)).toMatchObject({ points: 2, attempts: 1 })
        expect(await reopen()).toContain('Every challenge already has a final answer')
      })

      it('[DF20] counts as a lesson does: in the gradebook, weighted, by hand, and with another attempt', async () => {
        const made = await scheduled({ due: test.time + DAY })
        const { path, instructor, ready, handedIn, draw, sit, begin, mark, set, decide, standing, refusal } = made
        const [who, absent, short] = [await ready(), await ready(), await handedIn()]
        await sit(who)
        await draw(short, madeUp(2))
        const { answer } = await begin(short)
        for (const [i, given] of [APPROVE, SKIP].entries()) await answer(i, given)
        await mark(short)
        expect(await standing(short)).toMatchObject({ points: 1.5, pointsMax: 3, isOutdated: false })
        await set('scheme', { lessons: { [DEFENCE]: { weight: 10 }, [DEFENDED]: { counts: 'practice' } } })
        test.time += 2 * DAY
        const totalOf = (one: Person) => test.json(one, 'GET', `${path}/total`)
        expect([await totalOf(who), await totalOf(absent)]).toMatchObject([
          { total: 20, outOf: 30 },
          { total: 0, outOf: 30 },
        ])
        const csv = await (await test.send(instructor, 'GET', `${path}/gradebook.csv`)).text()
        expect(csv).toMatch(new RegExp(`Defence: .+ \\(3\\)"?,Total[^]*${who.id},\\d+,2,20,30`))
        for (const page of [
          'overview',
          'grades',
          'history',
          'scheme',
          'work.tar.gz',
          `members/${who.id}/lessons/${DEFENCE}`,
        ])
          expect((await test.send(instructor, 'GET', `${path}/${page}`)).status, page).toBe(200)

        await decide(who, { points: 2.5, extraAttempts: 1 })
        expect(await totalOf(who)).toMatchObject({ total: 25 })
        // The deadline has passed, so only the staff's page makes the school draw.
        expect((await made.listed(who)).readiness).toBe('drawing')
        await draw(who)
        await begin(who)
        expect(await refusal(instructor, 'DELETE', made.address)).toContain('Somebody has begun')
        await expect(set('scheme', { lessons: { [DEFENCE]: { isGroupWork: true } } })).rejects.toThrow('alone')
      })

      it('[DF20] can be cancelled until somebody begins', async () => {
        const { ready, instructor, address, path, standing, schedule } = await scheduled()
        const who = await ready()
        await expect(schedule({ minutes: 0 })).rejects.toThrow('from 1 to 180 minutes')
        await test.json(instructor, 'DELETE', address)
        expect([await standing(who), await test.json(instructor, 'GET', `${path}/defences`)]).toEqual([undefined, []])
        for (const page of ['overview', 'history']) await test.json(instructor, 'GET', `${path}/${page}`)
      })

      it('[DF27] replays a mark for the staff, and hides from a candidate what a partner has yet to answer', async () => {
        const { ready, sit, rowOf, instructor, standing } = await scheduled()
        const [who, partner] = [await ready(), await ready()]
        const { db } = test.school
        const works = [(await rowOf(who)).work_id, (await rowOf(partner)).work_id]
        await db.updateTable('submissions').set({ copy_of: works[0] }).where('id', 'in', works).execute()
        const { id, sitting, result, challenges } = await sit(who)
        expect(JSON.stringify([await result(), await test.json(who, 'GET', '/api/account/data')])).not.toContain(
          'SECRET',
        )
        expect((await result(instructor)).answers.map(({ challenge }) => challenge)).toEqual(challenges)
        await sit(partner)
        expect((await result()).answers.map(({ challenge }) => challenge)).toEqual(challenges)

        await test.json(instructor, 'POST', `${sitting}/replays`)
        expect((await result(instructor)).replay).toMatchObject({ marks: null })
        await runDefenceJob(test.school, { sitting: id, task: 'replay' }, ATTEMPT)
        const { replay, answers } = await result(instructor)
        expect(replay!.marks).toEqual(answers.map(({ mark }) => mark))
        expect([(await result()).replay, (await standing(who)).points]).toEqual([null, 2])
      })

      it('[DF30] holds results by default, and shows no challenge while a classmate can still sit', async () => {
        const due = test.time + DAY
        const { ready, sit, decide, standing } = await scheduled({ due }, true)
        const [who, extended] = [await ready(), await ready(), await ready()]
        await decide(extended, { extension: due + 2 * DAY })
        const { result, challenges } = await sit(who)
        expect([await result(), (await standing(who)).points]).toEqual([{ waitsFor: 'release' }, null])
        test.time = due + DAY
        expect(await result()).toMatchObject({ score: 2 })
        expect(JSON.stringify([await result(), await test.json(who, 'GET', '/api/account/data')])).not.toContain(
          'SECRET',
        )
        await sit(extended)
        expect((await result()).answers.map(({ challenge }) => challenge)).toEqual(challenges)

        const undated = await scheduled({}, true)
        expect(await (await undated.sit(await undated.ready())).result()).toEqual({ waitsFor: 'release' })
      })

      it('[DF28] follows copies, moves, renamed lessons, archiving and erasure', async () => {
        const due = test.time + DAY
        const { path, ready, sit, begin, rowOf, set, refusal, open } = await scheduled({ due, minutes: 15 })
        const [who, waiting, running, owner] = [
          await ready(),
          await ready(),
          await ready(),
          await test.addPerson('owner'),
        ]
        await sit(who)
        await begin(running)
        await open()
        const { id: to } = await test.json<{ id: string }>(owner, 'POST', `${path}/copies`, { name: 'Next', days: 7 })
        const there = async () => (await test.json<DefenceRoll[]>(owner, 'GET', `/api/classes/${to}/defences`))[0]!
        expect(await there()).toMatchObject({ minutes: 15, challenges: 3, due: due + 7 * DAY, code: null })

        const move = ({ id }: Person) => refusal(owner, 'PUT', `${path}/members/${id}/class`, { to })
        expect(await move(running)).toContain('sitting a defence')
        await expect(set('archive', { isArchived: true })).rejects.toThrow('sitting a defence')
        for (const one of [who, waiting]) expect(await move(one)).toMatch(/^200/)
        const { candidates } = await there()
        expect(candidates.find(({ id }) => id === who.id)).toMatchObject({
          readiness: 'used',
          sittings: [{ score: 2 }],
        })
        expect(candidates.find(({ id }) => id === waiting.id)).toMatchObject({ readiness: 'drawing' })
        test.time += DAY
        await set('archive', { isArchived: true })

        const renamed = await tryOut(test.school, async (db) => {
          await moveRecords(db, DEFENDED, 'new/name')
          const lessonsIn = (table: 'defences' | 'defence_sittings') =>
            db.selectFrom(table).select('lesson').distinct().execute()
          return [await lessonsIn('defences'), await lessonsIn('defence_sittings')]
        })
        expect(renamed.flat()).toEqual(Array(2).fill({ lesson: toDefenceId('new/name') }))

        await test.json(owner, 'PUT', `/api/classes/${to}/scheme`, { lessons: { [DEFENCE]: { release: 'at-once' } } })
        const data = await test.json<Record<string, unknown>>(who, 'GET', '/api/account/data')
        expect(data['defence_sittings']).toMatchObject([{ answers: [APPROVE, APPROVE, SKIP], marks: [1, 1, 0] }])
        for (const one of [who, waiting])
          await test.json(await onAnotherDevice(one), 'POST', '/api/account/deletion', { name: 'learner' })
        expect((await there()).candidates).toMatchObject([{ sittings: [{ score: 2 }] }])
        await expect(rowOf(waiting)).rejects.toThrow()
        await test.json(owner, 'DELETE', `/api/deleted-accounts/${who.id}`)
        await expect(rowOf(who)).rejects.toThrow()
      })

      it('[DF29] a badge names the supervised result, and waits while that is held back', async () => {
        const { path, ready, sit, set, refusal } = await scheduled()
        const who = await ready()
        await sit(who)
        const [offer] = await test.json<Offer[]>(who, 'GET', `${path}/offers`)
        const ask = () => refusal(who, 'POST', `${path}/badges`, { offer: offer!.id })
        await set('scheme', { lessons: { [DEFENCE]: { release: 'on-request' } } })
        expect(await ask()).toContain('not been released')
        await set('scheme', { lessons: { [DEFENCE]: { release: 'at-once' } } })
        expect(await ask()).toBe('204 ')
        const badge = test.school.db.selectFrom('badges').select('token').where('user_id', '=', who.id)
        const { conditions } = readToken((await badge.executeTakeFirstOrThrow()).token!)!.badge
        expect(conditions).toMatch(/Supervised, and marked by the issuer: “.+”, 2 of 3\./)
      })

      it('[DF29] a badge, the list of candidates and the candidate’s page say when the points were set by hand', async () => {
        const { path, ready, sit, decide, listed, own, refusal } = await scheduled()
        const who = await ready()
        await sit(who)
        await decide(who, { points: 1 })
        expect([await listed(who), await own(who)]).toMatchObject([{ pointsByHand: 1 }, { pointsByHand: 1 }])
        const [offer] = await test.json<Offer[]>(who, 'GET', `${path}/offers`)
        expect(await refusal(who, 'POST', `${path}/badges`, { offer: offer!.id })).toBe('204 ')
        const badge = test.school.db.selectFrom('badges').select('token').where('user_id', '=', who.id)
        const { conditions } = readToken((await badge.executeTakeFirstOrThrow()).token!)!.badge
        expect(conditions).toContain('1 of 3 (set by hand).')
      })
    },
  )
