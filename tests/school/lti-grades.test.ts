import { randomUUID } from 'node:crypto'
import { decodeJwt } from 'jose'
import { describe, expect, it } from 'vitest'
import { DEFAULT_TERMS, toDefenceId } from '../../src/contract/school-defences.ts'
import type { DeepLinkResponse } from '../../src/contract/school-lti.ts'
import type { WorkToMark } from '../../src/contract/school-marking.ts'
import { DAY, MINUTE } from '../../src/school/limits.ts'
import { CLAIM, LINKING_CLAIM } from '../../src/school/lti/launch-message.ts'
import { sendScore } from '../../src/school/lti/passback.ts'
import { queueDueScores } from '../../src/school/lti/score-queue.ts'
import { SCOPES } from '../../src/school/lti/services.ts'
import { recordGrade, ungraded } from '../../src/school/submissions/record-grade.ts'
import { whyNoPostgres } from '../../tools/school/postgres.ts'
import { LESSON, useSchool } from './fixture.ts'
import { addGraded } from './grades.ts'
import { GRADES, usePlatformCourse } from './lti-course.ts'
import { isNewSubmission, startPlatform } from './lti-platform.ts'

const DEFENCE = toDefenceId(LESSON)
const RUBRIC = { pointsMax: 5, startsFull: true, items: [{ id: 'names', text: 'Unclear names', points: -2 }] }
const CANVAS = 'https://canvas.instructure.com/lti/submission'

async function describeScores(database: 'embedded' | 'server'): Promise<void> {
  const test = useSchool([LESSON], {}, {}, database)
  const lti = await usePlatformCourse(test)
  const { platform, owner, register, launch, as, offer, setRules, attentionOf, decide, work, columnOf } = lti

  type Learner = Awaited<ReturnType<typeof launch>>
  const put = ({ path }: Learner, where: string, body: object) => test.json(owner, 'PUT', `${path}/${where}`, body)
  const release = (who: Learner, when: string) => put(who, 'scheme', { lessons: { [LESSON]: { release: when } } })
  const handIn = (who: Learner, grade: object) => addGraded(test, who.classId, who, grade)
  const sendAgain = ({ path }: Learner) => test.json(owner, 'POST', `${path}/lti/scores`).then(() => work())
  const actAs = (tokenPath: string) => register({ tokenUrl: platform.site + tokenPath })

  async function mark(who: Learner): Promise<void> {
    const where = `members/${who.id}/marks/${LESSON}`
    const { submission, revision } = await test.json<WorkToMark>(owner, 'GET', `${who.path}/${where}`)
    await put(who, where, { submission, follows: revision, items: ['names'], adjustment: 0, text: '', comments: [] })
  }

  /** Sends what waits, and returns it in short. */
  async function news(): Promise<string[]> {
    const known = platform.scores.length
    await queueDueScores(test.school)
    expect(await work()).toEqual([])
    return platform.scores.slice(known).map((score) => {
      const figure = 'scoreGiven' in score && `${score['scoreGiven']}/${score['scoreMaximum']}`
      const words = [score['activityProgress'], score['gradingProgress'], figure, isNewSubmission(score) && 'new']
      return words.filter(Boolean).join(' ')
    })
  }

  async function chooseItem(lesson: string): Promise<unknown> {
    const { ticket, lessons } = await offer(as('Instructor', 'Instructor'))
    expect(lessons.map(({ id }) => id)).toContain(lesson)
    const { jwt } = await test.json<DeepLinkResponse>(null, 'POST', '/api/lti/choices', { ticket, lessons: [lesson] })
    return (decodeJwt(jwt)[`${LINKING_CLAIM}content_items`] as unknown[])[0]
  }

  it('[SC166] reports each held hand-in once, better or not, and its figure after the deadline', async () => {
    const learner = await launch()
    await setRules(learner.path, { due: test.time + MINUTE })
    await release(learner, 'deadline')
    for (const points of [7, 3]) {
      await handIn(learner, { points })
      expect(await news()).toEqual(['Submitted Pending new'])
      expect(platform.scores.at(-1)).toMatchObject({
        submission: { submittedAt: new Date(test.time).toISOString() },
        [CANVAS]: { preserve_score: true },
      })
    }
    await decide(learner, { bonus: 1, comment: 'Well done.' })
    await sendAgain(learner)
    expect(platform.scores).toHaveLength(2)
    test.time += 2 * MINUTE
    expect(await news()).toEqual(['Completed FullyGraded 8/11'])
  })

  it('[SC166] takes a figure back when its result is held again, and a hand-in when it is excused', async () => {
    const learner = await launch()
    await handIn(learner, { points: 7 })
    await news()
    await release(learner, 'on-request')
    expect(await news()).toEqual(['Submitted Pending'])
    expect(platform.scores.at(-1)![CANVAS]).not.toHaveProperty('preserve_score')
    await decide(learner, { excused: true })
    expect(await news()).toEqual(['Initialized NotReady'])
  })

  it('[SC166] leaves unmarked and ungraded work to the staff, and counts the rubric in the column', async () => {
    const learner = await launch()
    await put(learner, `rubrics/${LESSON}`, { rubric: RUBRIC, follows: 0 })
    expect(await chooseItem(LESSON)).toMatchObject({ lineItem: { scoreMaximum: 16 } })
    await handIn(learner, ungraded('The grader was stopped.'))
    expect(await news()).toEqual(['Submitted PendingManual new'])
    const other = await launch(as('Other', 'Learner'))
    await handIn(other, { points: 7 })
    expect(await news()).toEqual(['Submitted PendingManual new'])
    await mark(other)
    expect(await news()).toEqual(['Completed FullyGraded 10/16'])
  })

  it('[SC166] reports a group’s held hand-in for each member, and its mark once it is released', async () => {
    const [one, two] = [await launch(as('One', 'Learner')), await launch(as('Two', 'Learner'))]
    await put(one, 'groups', { groups: { [one.id]: 'Pair', [two.id]: 'Pair' } })
    await put(one, 'scheme', { lessons: { [LESSON]: { release: 'on-request', isGroupWork: true } } })
    await put(one, `rubrics/${LESSON}`, { rubric: RUBRIC, follows: 0 })
    await handInAs(one, 7)
    expect(await news()).toEqual(['Submitted Pending new', 'Submitted Pending new'])
    await mark(two)
    expect(await news()).toEqual([])
    await release(one, 'at-once')
    expect(await news()).toEqual(['Completed FullyGraded 10/16', 'Completed FullyGraded 10/16'])
  })

  it('[SC166] follows a corrected grouping, and takes a grade back when that is undone', async () => {
    const [one, two] = [await launch(as('One', 'Learner')), await launch(as('Two', 'Learner'))]
    await put(one, 'scheme', { lessons: { [LESSON]: { isGroupWork: true } } })
    await handInAs(one, 7)
    await news()
    await put(one, 'groups', { groups: { [one.id]: 'Pair', [two.id]: 'Pair' }, lessons: [LESSON] })
    expect(await news()).toEqual(['Completed FullyGraded 7/11 new'])
    const actions = test.school.db.selectFrom('actions').select('id').where('class_id', '=', one.classId)
    const { id } = await actions.orderBy('number', 'desc').executeTakeFirstOrThrow()
    await test.json(owner, 'POST', `${one.path}/actions/${id}/undo`)
    expect(await news()).toEqual(['Initialized NotReady'])
    expect(platform.scores.at(-1)).toMatchObject({ userId: `Two of ${lti.course.id}` })
    expect(platform.scores.at(-1)![CANVAS]).not.toHaveProperty('preserve_score')
  })

  it('[SC166] takes a figure back while better work may be in doubt', async () => {
    const learner = await launch()
    await handIn(learner, { points: 3 })
    await news()
    await handIn(learner, { points: 7, doubt: 'checks' })
    expect(await news()).toEqual(['Submitted PendingManual new'])
    expect(platform.scores.at(-1)![CANVAS]).not.toHaveProperty('preserve_score')
  })

  /** Hands in through the school's route, which knows of groups. */
  async function handInAs(who: Learner, points: number): Promise<void> {
    const id = randomUUID()
    const files = { ...test.school.course.lessons.get(LESSON)!.lesson.start, 'orders/notes.txt': id }
    test.time++
    await test.json(who, 'PUT', `${who.path}/submissions/${id}`, { lesson: LESSON, files })
    const waiting = test.school.db.selectFrom('submissions').select('id').where('key', 'is', null)
    for (const one of await waiting.execute())
      await recordGrade(test.school, one.id, id, { points, pointsMax: 11, problem: '', checks: [] })
  }

  it.each([
    ['/login/oauth2/token', ['See me.', undefined, undefined, 'Thank you.']],
    ['/mod/lti/token.php', ['See me.', 'See me.', 'See me.', 'Thank you.']],
  ])('[SC167] a platform with tokens at %s gets the comments %j', async (tokenPath, comments) => {
    await actAs(tokenPath)
    const learner = await launch()
    await handIn(learner, { points: 7 })
    await decide(learner, { comment: 'See me.' })
    await work()
    await decide(learner, { comment: 'See me.', bonus: 1 })
    await work()
    await sendAgain(learner)
    await decide(learner, { comment: 'Thank you.', bonus: 1 })
    await work()
    expect(platform.scores.map(({ comment }) => comment)).toEqual(comments)
  })

  it('[SC168] shows a bonus that the platform has cut, until it keeps it', async () => {
    const learner = await launch(as('Learner One', 'Learner'))
    platform.keeps = 1
    await handIn(learner, {})
    await decide(learner, { bonus: 2 })
    await work()
    await setRules(learner.path, { attempts: 3 })
    expect(await news()).toEqual([])
    const { counts, problem } = await columnOf(learner.path)
    expect(counts).toMatchObject({ differs: 1, sent: 0 })
    expect(problem).toMatch(/^Learner One: The platform has capped .* “Unlimited grades”/)
    expect(await attentionOf(learner.path)).toContain('scores')

    platform.readsResults = false
    await sendAgain(learner)
    expect((await columnOf(learner.path)).problem).toContain('did not say whether')
    Object.assign(platform, { keeps: Infinity, readsResults: true })
    await sendAgain(learner)
    expect(await columnOf(learner.path)).toMatchObject({ counts: { differs: 0, sent: 1 }, problem: '' })
    expect(await attentionOf(learner.path)).not.toContain('scores')
  })

  it('[SC168] shows a grade that was typed in Moodle, also where the school has taken its own back', async () => {
    await actAs('/moodle/mod/lti/token.php')
    const learner = await launch()
    const differsAfter = async (decision: object) => {
      await decide(learner, decision).then(() => work())
      return (await columnOf(learner.path)).counts.differs
    }
    expect([await differsAfter({ points: 7 }), await differsAfter({}), await differsAfter({ points: 0 })]).toEqual([
      0, 0, 0,
    ])
    platform.typed = 50
    expect([await differsAfter({ points: 7 }), await differsAfter({})]).toEqual([1, 1])
    platform.typed = null
    await sendAgain(learner)
    expect((await columnOf(learner.path)).problem).toBe('')
  })

  it('[SC169] calls a silent platform once for all its scores, and serves another meanwhile', async () => {
    const learners = [await launch(as('One', 'Learner')), await launch(as('Two', 'Learner'))]
    for (const learner of learners) await decide(learner, { points: 1 })
    const second = await startPlatform()
    await register({ site: second.site, clientId: 'second', tokenUrl: `${second.site}/token` })
    const elsewhere = await launch(
      {
        [`${CLAIM}context`]: { id: randomUUID() },
        [GRADES]: { scope: [SCOPES.score], lineitem: `${second.site}/item` },
      },
      'second',
    )
    await decide(elsewhere, { points: 2 })
    platform.status = 0
    const failed = await work()
    second.close()
    expect(failed).toHaveLength(2)
    expect(platform.paths.filter((path) => path.endsWith('/scores'))).toHaveLength(1)
    expect(second.scores).toMatchObject([{ scoreGiven: 2 }])
    expect(await columnOf(learners[0]!.path)).toMatchObject({
      counts: { retrying: 2 },
      problem: expect.stringMatching(/^One and Two: \S+ cannot be reached/),
    })
    platform.status = 200
    test.time += 3 * MINUTE
    for (const job of failed) await sendScore(test.school, job, false)
    expect(platform.scores).toHaveLength(2)
  })

  it('[SC170] a scheduled defence is an activity with a column, which opens its page', async () => {
    const ofDefence = { [`${CLAIM}custom`]: { lesson: DEFENCE } }
    const instructor = await launch({ ...as('Instructor', 'Instructor'), [GRADES]: undefined })
    await expect(launch(ofDefence)).rejects.toThrow('not scheduled')
    const dates = { opens: null, due: test.time + DAY, timeZone: null }
    await put(instructor, `defences/${LESSON}`, { ...DEFAULT_TERMS, ...dates })
    await put(instructor, 'scheme', { lessons: { [DEFENCE]: { release: 'at-once' } } })
    expect(await chooseItem(DEFENCE)).toMatchObject({
      custom: { lesson: DEFENCE },
      lineItem: { label: 'Defence: Your first endpoint', scoreMaximum: 6, resourceId: DEFENCE },
    })
    const learner = await launch(ofDefence)
    expect(learner.page).toBe(`/school/defence/${learner.classId}/${LESSON}`)
    const staffPage = (await launch({ ...as('Instructor', 'Instructor'), ...ofDefence })).page
    expect(staffPage).toBe(`/school/teach/${learner.classId}/defences`)
    await decide(learner, { points: 4 }, DEFENCE)
    expect(await news()).toEqual(['Completed FullyGraded 4/6'])

    await decide(learner, {}, DEFENCE)
    expect(await news()).toEqual(['Initialized NotReady'])
    await test.json(owner, 'DELETE', `${learner.path}/defences/${LESSON}`)
    expect(await news()).toEqual([])
  })
}

describe('in the embedded database', () => describeScores('embedded'))
describe.skipIf(whyNoPostgres())('on a server (needs PostgreSQL)', () => describeScores('server'))
