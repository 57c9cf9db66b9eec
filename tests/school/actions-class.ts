import { sql } from 'kysely'
import { expect } from 'vitest'
import type { Effect } from '../../src/contract/school-actions.ts'
import type { HistoryEntry } from '../../src/contract/school-teach.ts'
import { listRecordedTables } from '../../src/school/actions/catalogue.ts'
import type { Person, TestSchool } from './fixture.ts'
import { addGraded } from './grades.ts'

/** An action's method, its path within the class, and its body. */
export type Request = readonly [method: string, path: string, body?: object]

/** What an undo leaves as it is, and what merely reading changes. */
const LASTING = ['class_events', 'seen_grades', 'sessions', 'regrades', 'regrade_results', 'defence_sittings']

/** Every row that an undo restores. */
export async function readTables({ school: { db } }: TestSchool): Promise<Record<string, string[]>> {
  const tables: Record<string, string[]> = {}
  for (const { name, columns } of await listRecordedTables(db)) {
    if (LASTING.includes(name)) continue
    const row = sql.join(columns.map((column) => sql.id(column.name)))
    const { rows } = await sql<{ row: string }>`select row(${row})::text from ${sql.id(name)} order by 1`.execute(db)
    tables[name] = rows.map((one) => one.row)
  }
  return tables
}

/** A class in which One has 4 points and Two has them all. */
export async function gradedClass(test: TestSchool) {
  const id = await test.addClass()
  const [path, instructor] = [`/api/classes/${id}`, await test.addPerson('instructor', id)]
  const [one, two] = [await test.addPerson('learner', id, 'One'), await test.addPerson('learner', id, 'Two')]
  const submission = await addGraded(test, id, one, { points: 4 })
  await addGraded(test, id, two)

  const act = <T = Effect>([method, within, body]: Request, who = instructor) =>
    test.json<T>(who, method, path + within, body)
  const preview = <T = Effect>([method, within, body]: Request) =>
    act<T>([method, within, { ...body, isPreview: true }])
  const undoing = ({ action }: Pick<Effect, 'action'>): Request => ['POST', `/actions/${action}/undo`]
  const history = (who = instructor) => test.json<HistoryEntry[]>(who, 'GET', `${path}/history`)
  const seenBy = async (who: Person) => {
    const texts = []
    for (const address of ['/api/account', `${path}/standings`, `${path}/total`])
      texts.push(await (await test.send(who, 'GET', address)).text())
    return texts
  }
  const state = async () => ({
    tables: await readTables(test),
    seen: [await seenBy(one), await seenBy(two)],
    gradebook: await (await test.send(instructor, 'GET', `${path}/gradebook.csv`)).text(),
  })

  /** The preview changes nothing and says what follows, and the history gains an entry. */
  async function actAsPreviewed(request: Request): Promise<Effect> {
    const [before, entries] = [await state(), await history()]
    const previewed = await preview(request)
    expect([await state(), await history()]).toEqual([before, entries])
    const effect = await act(request)
    expect(previewed).toEqual({ ...effect, action: null })
    const action = { id: effect.action, isUndone: false, canUndo: true }
    expect(await history()).toContainEqual(expect.objectContaining({ action }))
    return effect
  }

  /** Acts, undoes that and brings it back, and expects each state again. Returns the effect of the action. */
  async function expectUndoable(request: Request): Promise<Effect> {
    const before = await state()
    const effect = await actAsPreviewed(request)
    const after = await state()
    expect(after.tables).not.toEqual(before.tables)
    const undone = await actAsPreviewed(undoing(effect))
    expect(await state()).toEqual(before)
    const action = { id: effect.action, isUndone: true, canUndo: false }
    expect(await history()).toContainEqual(expect.objectContaining({ action }))
    expect((await act(undoing(undone))).learners).toEqual(effect.learners)
    expect(await readTables(test)).toEqual(after.tables)
    return effect
  }

  async function refusal([method, within, body]: Request, who = instructor): Promise<string> {
    const response = await test.send(who, method, path + within, body)
    return `${response.status} ${response.ok ? '' : ((await response.json()) as { message: string }).message}`
  }

  return { id, path, instructor, one, two, submission, act, preview, undoing, history, state, expectUndoable, refusal }
}
