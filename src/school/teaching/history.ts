import { sql, type Selectable } from 'kysely'
import { HISTORY_PAGE_SIZE, type HistoryEntry } from '../../contract/school-teach.ts'
import { loadChains, toActionInHistory } from '../actions/chain.ts'
import type { Db, Tables } from '../database/tables.ts'
import { rowToDecision } from '../grades/facts.ts'
import { rowToPolicy } from '../grades/class-policies.ts'
import type { Summary } from '../grades/tables.ts'
import { listPartners } from '../groups/holders.ts'
import { parseListOffset, getQueryParam } from '../http/fields.ts'
import { requireUuid, route } from '../http/route.ts'

/** `user` and `lesson` are '' for all. Each source gives its latest `most` entries. */
interface Sought {
  db: Db
  classId: string
  user: string
  lesson: string
  most: number
}

/** An entry whose people are still ids. */
type Unnamed = HistoryEntry extends infer Entry
  ? Entry extends HistoryEntry
    ? Omit<Entry, 'by' | 'learner' | 'at' | 'action'> & { at: Date | null } & Record<
          'author' | 'user' | 'action',
          string | null
        >
    : never
  : never

/** [SC146] A class's log, with the rows that an undo has taken out of it. */
const withUndone = <Log extends 'policies' | 'decisions'>(log: Log, classId: string) =>
  sql<Selectable<Tables[Log]>>`(
    select * from ${sql.id(log)} where class_id = ${classId}
    union all
    select entry.* from actions join action_rows on action_id = actions.id,
      jsonb_populate_record(null::${sql.id(log)}, after || jsonb_build_object('lesson', lesson)) entry
    where ${classId} in (actions.class_id, other_class_id) and step = 0 and table_name = ${log} and before is null
      and entry.class_id = ${classId} and not exists (select from ${sql.id(log)} where id = entry.id))`

async function policies({ db, classId, lesson, most }: Sought): Promise<Unnamed[]> {
  const all = db.selectFrom(withUndone('policies', classId).as('policies')).selectAll()
  const rows = await (lesson ? all.where('lesson', '=', lesson) : all).orderBy('id', 'desc').limit(most).execute()
  return rows.map((row) => ({
    ...loggedIn(row),
    user: null,
    kind: 'policy',
    policy: row.is_withdrawn ? null : rowToPolicy(row),
  }))
}

async function decisions({ db, classId, user, lesson, most }: Sought): Promise<Unnamed[]> {
  const rows = await db
    .selectFrom(withUndone('decisions', classId).as('decisions'))
    .selectAll()
    .select((the) =>
      the
        .selectFrom('decisions as earlier')
        .select('earlier.points')
        .whereRef('earlier.class_id', '=', 'decisions.class_id')
        .whereRef('earlier.user_id', '=', 'decisions.user_id')
        .whereRef('earlier.lesson', '=', 'decisions.lesson')
        .whereRef('earlier.id', '<', 'decisions.id')
        .orderBy('earlier.id', 'desc')
        .limit(1)
        .as('points_before'),
    )
    .where((is) => is.and({ class_id: classId, ...(user && { user_id: user }), ...(lesson && { lesson }) }))
    .orderBy('id', 'desc')
    .limit(most)
    .execute()
  return rows.map((row) => ({
    ...loggedIn(row),
    user: row.user_id,
    kind: 'decision',
    decision: rowToDecision(row),
    ...(row.points === null && row.points_before !== null && { removesPoints: true }),
  }))
}

async function events({ db, classId, user, lesson, most }: Sought): Promise<Unnamed[]> {
  const rows = await db
    .selectFrom('class_events')
    .selectAll()
    .where('class_id', '=', classId)
    // A change of a learner's group or class explains their grades in every lesson.
    .$if(lesson !== '', (all) =>
      all.where((is) =>
        is.or([is('lesson', '=', lesson), ...(user ? [is.and({ kind: 'member', user_id: user })] : [])]),
      ),
    )
    .$if(user !== '', (all) => all.where((is) => is('user_id', '=', user).or('user_id', 'is', null)))
    .orderBy('id', 'desc')
    .limit(most)
    .execute()
  return rows.map((row) => ({ ...loggedIn(row), user: row.user_id, kind: row.kind, text: row.text }))
}

interface Logged {
  at: Date | null
  author_id: string | null
  reason: string
  lesson: string | null
  action_id?: string | null
}

const loggedIn = (row: Logged) => ({
  action: row.action_id ?? null,
  at: row.at,
  author: row.author_id,
  reason: row.reason,
  lesson: row.lesson,
})

const resultText = (summary: Summary | null): string =>
  summary === null
    ? 'waiting for the grader'
    : summary.isUngraded
      ? 'no grade'
      : `${summary.points} of ${summary.pointsMax}`

/** Only a single learner's history has their submissions, each with every result that it has had. */
async function submissions({ db, classId, user, lesson }: Sought): Promise<Unnamed[]> {
  if (user === '') return []
  const own = db
    .selectFrom('held_submissions as one')
    .where((is) => is.and({ 'one.class_id': classId, 'one.user_id': user, ...(lesson && { 'one.lesson': lesson }) }))
  const regrades = await own
    .innerJoin('regrade_results as result', 'submission_id', 'one.id')
    .innerJoin('regrades', 'regrades.id', 'regrade_id')
    .select(['one.id', 'one.lesson', 'applied_at as at', 'author_id', 'reason', 'result.summary', 'replaced_summary'])
    .where('applied_at', 'is not', null)
    .orderBy('applied_at', 'desc')
    .execute()
  const handIns = await own
    .select(['one.id', 'one.lesson', 'one.at', 'one.summary', 'sender_id'])
    .orderBy('one.at', 'desc')
    .execute()
  const partnersIn = await listPartners(db, classId, user)
  return [
    ...regrades.map((row): Unnamed => {
      const text = `A submission went from ${resultText(row.replaced_summary)} to ${resultText(row.summary)}.`
      return { ...loggedIn(row), user, kind: 'regrade', text }
    }),
    ...handIns.map(({ id, summary, sender_id: author, ...row }): Unnamed => {
      const first = regrades.findLast((regrade) => regrade.id === id)?.replaced_summary ?? summary
      const how = author === user && partnersIn(row.lesson).length === 0 ? 'Handed in' : 'Handed in for the group'
      return {
        ...row,
        author,
        user,
        action: null,
        reason: '',
        kind: 'submission',
        text: `${how}: ${resultText(first)}.`,
      }
    }),
  ]
}

/** [SC5] A class's history, the latest first. The query can name a `user` and a `lesson`, and skip `from` entries. */
export const HISTORY_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/history',
  access: 'staff',
  async handle(call): Promise<HistoryEntry[]> {
    const [{ inClass, request }, { db }] = [call, call.school]
    const [from, asked] = [parseListOffset(request), getQueryParam(request, 'user')]
    const [user, lesson] = [
      asked && requireUuid(asked, 'learner'),
      getQueryParam(request, 'lesson').replaceAll('\0', ''),
    ]
    const sought = { db, classId: inClass.id, user, lesson, most: from + HISTORY_PAGE_SIZE }
    const all: Unnamed[][] = []
    for (const source of [events, decisions, policies, submissions]) all.push(await source(sought))
    const page = all
      .flat()
      .sort((a, b) => (b.at?.getTime() ?? 0) - (a.at?.getTime() ?? 0))
      .slice(from, sought.most)
    const ids = [...new Set(page.flatMap((entry) => [entry.author, entry.user]))].filter((id) => id !== null)
    const people =
      ids.length === 0 ? [] : await db.selectFrom('users').select(['id', 'name']).where('id', 'in', ids).execute()
    const named = (id: string | null) => people.find((one) => one.id === id) ?? null
    const chains = await loadChains(
      db,
      inClass.id,
      page.flatMap(({ action }) => action ?? []),
    )
    const actions = new Map(chains.map((chain) => [chain.id, toActionInHistory(call, chain)]))
    return page.map(({ at, author, user: about, action, ...entry }) => ({
      ...entry,
      action: actions.get(action ?? '') ?? null,
      at: at?.getTime() ?? null,
      by: named(author)?.name ?? null,
      learner: named(about),
    }))
  },
})
