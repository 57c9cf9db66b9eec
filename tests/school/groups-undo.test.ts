import { describe, expect, it } from 'vitest'
import type { Effect } from '../../src/contract/school-actions.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { gradedClass } from './actions-class.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { groupClass, RUBRIC, teach } from './group-class.ts'

const pointsIn = ({ learners }: Effect) =>
  learners.flatMap(({ learner, lessons }) =>
    lessons.map(({ before, after }) => [learner.name, before?.points ?? null, after?.points ?? null]),
  )

describe.for(['embedded', 'server'] as const)('on the %s database', (database) => {
  const test = useSchool([LESSON], {}, {}, database)

  /** Two has all the points, and is One's partner. */
  async function pairedClass() {
    const made = await gradedClass(test)
    const teaching = teach(test, made.id, made.instructor)
    await teaching.tick()
    await teaching.setRubric(RUBRIC)
    await teaching.group({ Red: [made.one, made.two] })
    return { ...made, ...teaching, full: test.school.syllabus.get(LESSON)!.pointsMax }
  }
  const undo = ({ path, instructor }: { path: string; instructor: Person }, { action }: Effect) =>
    test.json<Effect>(instructor, 'POST', `${path}/actions/${action}/undo`)

  it('[SC144] [SC145] [SC152] a change of groups lists who loses what, and can be undone', async () => {
    const { one, full, expectUndoable } = await pairedClass()
    const groups = { [one.id]: null }
    expect(pointsIn(await expectUndoable(['PUT', '/groups', { groups }]))).toEqual([['One', full, 4]])
  })

  it('[SC144] [SC145] [SC120] unticking Group work lists who loses what, and can be undone', async () => {
    const { full, expectUndoable } = await pairedClass()
    const lessons = { [LESSON]: { isGroupWork: false } }
    expect(pointsIn(await expectUndoable(['PUT', '/scheme', { lessons }]))).toEqual([['One', full, 4]])
  })

  it('[SC145] [SC153] keeping a lesson’s groups, and replacing them, can be undone', async () => {
    const { one, full, expectUndoable } = await pairedClass()
    expect(pointsIn(await expectUndoable(['PUT', '/groups', { groups: { [one.id]: null }, lessons: [] }]))).toEqual([])
    const effect = await expectUndoable(['PUT', '/groups', { groups: {}, lessons: [LESSON] }])
    expect(pointsIn(effect)).toEqual([['One', full, 4]])
  })

  it('[SC145] [SC117] a group’s mark can be undone, although other work has been marked since', async () => {
    const made = await groupClass(test)
    const { people, group, handIn, mark, points } = made
    const [one, two, three] = people
    await made.setRubric(RUBRIC)
    await group({ Red: [one, two] })
    for (const who of [one, three]) await handIn(who, 1)
    const effect = await mark<Effect>(two)
    expect(pointsIn(effect)).toEqual([
      ['Learner One', 1, 4],
      ['Learner Two', 1, 4],
    ])
    await mark(three)
    await undo(made, effect)
    expect(await points(people)).toEqual([1, 1, 4, null, null])
  })

  it.for(['removal', 'move'])('[SC145] [SC154] the %s of a group’s sender can be undone', async (way) => {
    const { instructor, one, two, full, mark, points, expectUndoable } = await pairedClass()
    await mark(one)
    const to = await test.addClass()
    await enrol(test.school.db, to, instructor.id, 'instructor', test.time)
    const member = `/members/${two.id}`
    const effect = await expectUndoable(way === 'move' ? ['PUT', `${member}/class`, { to }] : ['DELETE', member])
    expect(effect.learners.map(({ learner }) => learner.name)).not.toContain('One')
    expect(await points([one])).toEqual([full + 3])
  })

  it('[SC145] [SC154] undoing a removal costs nobody work, although the lesson has kept its groups since', async () => {
    const made = await groupClass(test)
    const { people, group, handIn, points } = made
    const [one, two, three] = people
    await group({ Red: [one, two] })
    await handIn(one, 2)
    const effect = await test.json<Effect>(made.instructor, 'DELETE', `${made.path}/members/${one.id}`)
    await group({ Red: [three] }, { lessons: [] })
    await undo(made, effect)
    expect(await points(people)).toEqual([2, 2, null, null, null])
  })

  it('[SC145] [SC154] bringing back a lesson’s earlier groups gives nothing to somebody who has left since', async () => {
    const made = await groupClass(test)
    const { people, group, handIn, canRead } = made
    const [one, two] = people
    await group({ Red: [one, two] })
    const work = await handIn(one, 2)
    await group({ none: [two] }, { lessons: [] })
    const effect = await group<Effect>({}, { lessons: [LESSON] })
    await test.json(made.instructor, 'DELETE', `${made.path}/members/${two.id}`)
    await undo(made, effect)
    expect(await canRead(two, work)).toBe(false)
  })

  it('[SC150] an undo reaches those who have joined a group since', async () => {
    const made = await groupClass(test)
    const { people, group, handIn, points } = made
    const [one, two, three, four, five] = people
    await handIn(one, 2)
    const effect = await group<Effect>({ Red: [one] })
    await group({ Red: [two] })
    expect(await points(people)).toEqual([2, 2, null, null, null])
    await undo(made, effect)
    expect(await points(people)).toEqual([2, null, null, null, null])

    await made.setRubric(RUBRIC)
    await group({ Blue: [three, four] })
    await handIn(three, 1)
    await test.json(made.instructor, 'DELETE', `${made.path}/members/${three.id}`)
    const marked = await made.mark<Effect>(four)
    await group({ Blue: [five], none: [four] })
    expect(await points([five])).toEqual([4])
    await undo(made, marked)
    expect(await points([five])).toEqual([1])
  })
})
