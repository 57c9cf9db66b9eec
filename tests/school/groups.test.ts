import { randomUUID } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { Effect } from '../../src/contract/school-actions.ts'
import type { MarkingList, OwnFeedback } from '../../src/contract/school-marking.ts'
import type { ClassGroups } from '../../src/contract/school-scheme.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { applyChange, planChange } from '../../src/school/course/change.ts'
import { DAY } from '../../src/school/limits.ts'
import { recordGrade } from '../../src/school/submissions/record-grade.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { groupClass, RUBRIC, teach } from './group-class.ts'

const LATER = '01-rest-apis/02-errors'

describe.for(['embedded', 'server'] as const)('on the %s database', (database) => {
  const test = useSchool([LESSON, LATER], {}, {}, database)
  type Made = Awaited<ReturnType<typeof groupClass>>

  const countRows = async (table: 'submissions' | 'marks', classId: string) =>
    (await test.school.db.selectFrom(table).select('id').where('class_id', '=', classId).execute()).length
  const setDeadline = ({ set }: Made, due: number, more = {}) =>
    set(`policies/${LESSON}`, { due, late: 0.5, penaltyPerDay: 0, attempts: null, ...more })
  const send = async ({ path }: Made, who: Person, text: string, id = randomUUID()) => {
    await test.json(who, 'PUT', `${path}/submissions/${id}`, { lesson: LESSON, files: { 'orders/main.py': text } })
    return id
  }
  const grade = (id: string, points: number) =>
    recordGrade(test.school, id, id, { ...test.school.syllabus.get(LESSON)!, points, problem: '', checks: [] })
  async function otherSection({ instructor }: Made) {
    const id = await test.addClass('Another section')
    await enrol(test.school.db, id, instructor.id, 'instructor', test.time)
    const other = teach(test, id, instructor)
    await other.tick()
    await other.setRubric({ ...RUBRIC, items: [{ ...RUBRIC.items[0]!, id: 'other' }] })
    return other
  }

  it('[SC120] one hand-in and one mark, each stored once, give every member a grade and raise no alarm', async () => {
    const made = await groupClass(test)
    const { id, people, group, points, standingOf, mark, get } = made
    const [one, two, three] = people
    await made.setRubric(RUBRIC)
    await group({ 'Team 1': [one], team1: [two] })
    expect((await standingOf(one)).partners).toEqual(['Learner Two'])
    const code = Array.from({ length: 40 }, (_, i) => `def f${i}(x):\n    return [${'x * '.repeat(i)}x]\n`).join('')
    const work = await send(made, one, code)
    await send(made, one, code, work)
    expect((await standingOf(two)).waiting).toBe(1)
    await points(people)
    await grade(work, 1)
    expect(await points(people)).toEqual([1, 1, null, null, null])
    await mark(two)
    expect(await points(people)).toEqual([4, 4, null, null, null])
    await group({ 'Team 1': [three] })
    expect(await points(people)).toEqual([4, 4, 4, null, null])

    expect([await countRows('submissions', id), await countRows('marks', id)]).toEqual([1, 1])
    expect((await get<MarkingList>(`marking/${LESSON}`)).entries).toMatchObject([
      { state: 'marked', partners: [{ name: 'Learner Three' }, { name: 'Learner Two' }] },
    ])
    expect(await get(`similar/${LESSON}`)).toEqual([])
    expect(await get(`members/${three.id}/lessons/${LESSON}/${work}`)).toMatchObject({ id: work })
    expect(await get(`history?user=${three.id}&lesson=${LESSON}`)).toContainEqual(
      expect.objectContaining({
        kind: 'submission',
        by: 'Learner One',
        text: expect.stringContaining('for the group'),
      }),
    )
  })

  it('[SC152] correcting the groups gives everybody the right work, and takes the wrong work away', async () => {
    const { people, group, handIn, points, canRead } = await groupClass(test)
    const [one, two, three, four, five] = people
    await group({ Red: [one], Blue: [two, three, four] })
    const [blue, red] = [await handIn(two, 0), await handIn(one, 2)]
    expect(await points(people)).toEqual([2, 0, 0, 0, null])
    await group({ Red: [four, five] })
    expect(await points(people)).toEqual([2, 0, 0, 2, 2])
    for (const who of [four, five]) expect([await canRead(who, red), await canRead(who, blue)]).toEqual([true, false])
  })

  it('[SC152] an author takes her work to her proper partner', async () => {
    const { people, group, handIn, points } = await groupClass(test)
    const [one, two, three] = people
    await group({ Red: [one, two], Blue: [three] })
    await handIn(one, 2)
    expect(await points(people)).toEqual([2, 2, null, null, null])
    await group({ Blue: [one] })
    expect(await points(people)).toEqual([2, null, 2, null, null])
  })

  it('[SC152] joining a group and leaving it leaves no grade, code or feedback behind', async () => {
    const { path, people, group, handIn, standingOf, canRead, mark } = await groupClass(test)
    const [one, two] = people
    await group({ Red: [one] })
    const work = await handIn(one, 2)
    await mark(one, { items: [], text: 'For Red only.' })
    const seen = async () => [
      await standingOf(two),
      await test.json(two, 'GET', `${path}/feedback/${LESSON}`),
      await canRead(two, work),
      JSON.stringify(await test.json(two, 'GET', '/api/account/data')).includes('For Red only.'),
    ]
    const before = await seen()
    await group({ Red: [two] })
    expect(await seen()).toMatchObject([{ points: 2 }, { mark: { text: 'For Red only.' } }, true, true])
    await group({ none: [two] })
    expect(await seen()).toEqual(before)
  })

  it.for(['hgt', 'htg', 'ght', 'gth', 'thg', 'tgh'])(
    '[SC120] handing in, grouping and ticking Group work give the same grades in any order: %s',
    async (order) => {
      const { people, group, handIn, points, tick } = await groupClass(test)
      const steps = { h: () => handIn(people[0], 2), g: () => group({ Red: people.slice(0, 2) }), t: () => tick() }
      await tick(false)
      for (const step of order) {
        await steps[step as keyof typeof steps]()
        await points(people)
      }
      expect(await points(people)).toEqual([2, 2, null, null, null])
      await tick(false)
      expect(await points(people)).toEqual([2, null, null, null, null])
    },
  )

  it('[SC120] each member has their own deadline, and the limit on attempts covers all that the group hands in', async () => {
    const made = await groupClass(test)
    const { people, group, handIn, points, set } = made
    const [one, two] = people
    await group({ Red: [one, two] })
    await setDeadline(made, test.time - DAY, { attempts: 2 })
    const decision = { extension: test.time + DAY, points: null, late: null, excused: false, comment: '' }
    await set(`members/${two.id}/lessons/${LESSON}`, decision)
    for (const [who, earned] of [
      [one, 1],
      [two, 2],
      [one, 3],
    ] as const)
      await handIn(who, earned)
    expect(await points([one, two])).toEqual([1, 2])
  })

  it('[SC120] partners who hand in at the same moment, while the groups change, all get the work', async () => {
    const made = await groupClass(test)
    const { people, group, points, standingOf } = made
    await group({ Red: people.slice(0, 4) })
    const sending = people.slice(0, 4).map(async (who, i) => grade(await send(made, who, `# ${i}`), i))
    await Promise.all([...sending, group({ Red: [people[4]] }), made.get('progress')])
    expect(await points(people)).toEqual([3, 3, 3, 3, 3])
    expect((await standingOf(people[4])).attempts).toBe(4)
  })

  it('[SC153] a lesson whose deadline has passed keeps its groups, also for late work, until it is named', async () => {
    const made = await groupClass(test)
    const { people, group, handIn, points, tick, get, standingOf } = made
    const [one, two, three, four] = people
    await tick(true, LATER)
    await group({ Red: [one, two], Blue: [three, four] })
    await handIn(one, 2)
    await setDeadline(made, test.time + 1)
    test.time += DAY
    expect((await get<ClassGroups>('groups')).lessons).toMatchObject([{ lesson: LESSON, isOver: true, isKept: false }])
    await group({ Red: [three], Blue: [two] })
    await handIn(three, 2)
    await handIn(one, 1, LATER)
    expect([await points(people), await points(people, LATER)]).toEqual([
      [2, 2, 1, 1, null],
      [1, null, 1, null, null],
    ])
    const partners = [(await standingOf(one)).partners, (await standingOf(one, LATER)).partners]
    expect(partners).toEqual([['Learner Two'], ['Learner Three']])

    await group({ none: [four] })
    expect(await points(people)).toEqual([2, 2, 1, 1, null])
    await group({}, { lessons: [LESSON] })
    expect(await points(people)).toEqual([2, null, 2, null, null])
  })

  it('[SC153] a lesson that is left out keeps its groups, even if it had none', async () => {
    const { people, group, handIn, points } = await groupClass(test)
    await handIn(people[0], 2)
    await expect(group({ Red: people }, { lessons: ['no/such'] })).rejects.toThrow('no such lesson')
    await group({ Red: people.slice(0, 2) }, { lessons: [] })
    await group({ Red: people.slice(0, 3) })
    expect(await points(people)).toEqual([2, null, null, null, null])
  })

  const deleteAccount = (who: Person) => test.json(who, 'POST', '/api/account/deletion', { name: 'Learner One' })
  const WAYS_TO_LEAVE: Record<string, (made: Made, who: Person) => Promise<unknown>> = {
    removal: ({ instructor, path }, who) => test.json(instructor, 'DELETE', `${path}/members/${who.id}`),
    promotion: ({ set }, who) => set(`members/${who.id}/role`, { role: 'assistant' }),
    move: async (made, who) => made.set(`members/${who.id}/class`, { to: (await otherSection(made)).id }),
    deletion: (_, who) => deleteAccount(who),
    async erasure(_, who) {
      await deleteAccount(who)
      await test.json(await test.addPerson('owner'), 'DELETE', `/api/deleted-accounts/${who.id}`)
    },
  }

  it.for(Object.keys(WAYS_TO_LEAVE))('[SC154] the group keeps its work and mark after the sender’s %s', async (way) => {
    const made = await groupClass(test)
    const { people, group, handIn, points, standingOf, canRead } = made
    const [one, two, three, four] = people
    await made.setRubric(RUBRIC)
    await group({ Red: [one, two, three] })
    const work = await handIn(one, 2)
    await made.mark(one)
    const before = await standingOf(two)
    await WAYS_TO_LEAVE[way]!(made, one)
    expect(await standingOf(two)).toEqual({ ...before, partners: ['Learner Three'] })

    await group({ Red: [four], none: [three] })
    expect([await points([two, three, four]), await canRead(three, work)]).toEqual([[5, null, 5], false])
    await group({ Green: [two, four] })
    await made.mark(four, { items: [] })
    expect(await points([two, three, four])).toEqual([7, null, 7])
  })

  it('[SC154] whoever is removed keeps their grade, gets no later work, and has nothing twice on returning', async () => {
    const made = await groupClass(test)
    const { id, people, group, handIn, points, canRead, standingOf } = made
    const [one, two] = people
    await made.setRubric(RUBRIC)
    await group({ Red: [one, two] })
    await handIn(two, 1)
    await made.mark(two)
    for (const round of [1, 2]) {
      const [had] = await points([one])
      await WAYS_TO_LEAVE['removal']!(made, one)
      expect(await canRead(one, await handIn(two, 1 + round))).toBe(false)
      await enrol(test.school.db, id, one.id, 'learner', test.time)
      expect(await points([one])).toEqual([had])
      await group({ Red: [one] })
      expect((await standingOf(one)).submissions).toEqual((await standingOf(two)).submissions)
    }
  })

  it('[SC154] [SC121] whoever moves takes the grade along, and their new partners get nothing of it', async () => {
    const made = await groupClass(test)
    const [other, [one, two]] = [await otherSection(made), made.people]
    const stranger = await test.addPerson('learner', other.id)
    await made.setRubric(RUBRIC)
    await made.group({ Red: [one, two] })
    const works = [await made.handIn(two, 1), await made.handIn(one, 2)]
    await made.mark(one)
    // The second to move is the group's last member.
    for (const who of [one, two]) {
      await made.set(`members/${who.id}/class`, { to: other.id })
      await other.group({ Red: [who, stranger] })
      expect(await other.points([who, stranger])).toEqual([5, null])
      expect((await other.standingOf(who)).attempts).toBe(2)
    }
    for (const work of works) expect(await other.canRead(stranger, work)).toBe(false)
    expect(await countRows('submissions', made.id)).toBe(0)
  })

  it('[SC154] work that still waits for the grader is graded for the leaver too, and a known mark is no news', async () => {
    const made = await groupClass(test)
    const { id, path, people, standingOf } = made
    const [one, two] = people
    await made.group({ Red: [one, two] })
    await made.handIn(two, 1)
    await made.mark(two, { items: [], text: 'Good.' })
    await test.json(one, 'POST', `${path}/seen-news`, { news: [(await standingOf(one)).news] })
    await send(made, two, '# Later')
    await WAYS_TO_LEAVE['removal']!(made, one)
    await enrol(test.school.db, id, one.id, 'learner', test.time)
    expect(await standingOf(one)).not.toHaveProperty('news')
    const own = test.school.db.selectFrom('submissions').select('id').where('user_id', '=', one.id)
    const { id: submission } = await own.where('key', 'is', null).executeTakeFirstOrThrow()
    expect(await test.school.queue.boss.findJobs('grade', { data: { submission } })).toHaveLength(1)
  })

  it('[SC111] [SC121] a move while results are held shows nothing, until the new class releases them', async () => {
    const made = await groupClass(test)
    const [other, [one, two]] = [await otherSection(made), made.people]
    const release = (where: typeof other, when: string) =>
      where.set('scheme', { lessons: { [LESSON]: { release: when } } })
    for (const where of [made, other]) await release(where, 'on-request')
    await made.setRubric(RUBRIC)
    await made.group({ Red: [one, two] })
    await made.handIn(two, 2)
    await made.mark(two, { text: 'SECRET' })
    const move = (more = {}) => made.set<Effect>(`members/${one.id}/class`, { to: other.id, ...more })
    await release(other, 'at-once')
    expect((await move({ isPreview: true })).notes).toContainEqual(expect.stringContaining('is held back here'))
    await release(other, 'on-request')
    await move()
    expect(await other.standingOf(one)).toMatchObject({ isHeld: true, points: null })
    expect(JSON.stringify(await test.json(one, 'GET', '/api/account/data'))).not.toMatch(/SECRET|"points":2/)
    await release(other, 'at-once')
    expect([await other.points([one]), (await made.standingOf(two)).points]).toEqual([[5], null])
  })

  it('[SC117] [SC120] a new hand-in, a changed rubric and points by hand each reach the right members', async () => {
    const { path, people, group, handIn, points, mark, set, get, setRubric } = await groupClass(test)
    const [one, two, three] = people
    const trio = [one, two, three]
    await group({ Red: trio })
    await handIn(one, 1)
    const { pointsMax } = test.school.syllabus.get(LESSON)!
    const decision = { extension: null, points: pointsMax, late: null, excused: false, comment: '' }
    await set(`members/${three.id}/lessons/${LESSON}`, decision)
    await setRubric(RUBRIC)
    await mark(one)
    // Points by hand that were given before the rubric keep their share.
    const byHand = pointsMax + 5
    expect(await points(trio)).toEqual([4, 4, byHand])
    await setRubric({ ...RUBRIC, items: [{ ...RUBRIC.items[0]!, points: -1 }] })
    expect(await points(trio)).toEqual([5, 5, byHand])

    const state = async () => [
      (await get<MarkingList>(`marking/${LESSON}`)).entries.map((entry) => entry.state),
      (await test.json<OwnFeedback>(one, 'GET', `${path}/feedback/${LESSON}`)).isOutdated,
    ]
    await handIn(two, 0)
    expect([await points(trio), await state()]).toEqual([
      [5, 5, byHand],
      [['marked'], false],
    ])
    await handIn(two, 2)
    expect([await points(trio), await state()]).toEqual([
      [6, 6, byHand],
      [['outdated'], true],
    ])
    await mark(two, { items: [] })
    expect([await points(trio), await state()]).toEqual([
      [7, 7, byHand],
      [['marked'], false],
    ])
  })

  it('[SC8] [SC120] `group_work` in grading.yaml is announced, and reaches earlier hand-ins', async () => {
    const id = await test.addClass()
    const { group, handIn, points } = teach(test, id, await test.addPerson('instructor', id))
    const pair = [await test.addPerson('learner', id), await test.addPerson('learner', id)]
    await group({ Red: pair })
    await handIn(pair[0]!, 1, LATER)
    const { withheld } = test.school.course
    const original = withheld.policy
    for (const [isGroupWork, before, after] of [
      [true, null, 1],
      [false, 1, null],
    ] as const) {
      withheld.policy = (lesson) => ({ ...original(lesson), scheme: lesson === LATER ? { isGroupWork } : {} })
      const change = await planChange(test.school, { seconds: 300 })
      expect(change.grades.filter(({ classId }) => classId === id)).toMatchObject([
        { learner: { id: pair[1]!.id }, before: { points: before }, after: { points: after } },
      ])
      expect(await points(pair, LATER)).toEqual([1, before])
      await applyChange(test.school, change)
      expect(await points(pair, LATER)).toEqual([1, after])
    }
  })
})
