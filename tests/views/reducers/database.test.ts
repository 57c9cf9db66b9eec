import { describe, expect, it } from 'vitest'
import {
  databases,
  listSlowestStatements,
  listWaitingSessions,
  type ServerView,
} from '../../../src/views/reducers/index.ts'
import { withoutValues } from '../../../src/views/reducers/database.ts'
import { markErrorPosition } from '../../../src/page/panels/database/Answer.tsx'
import { databaseWrites } from '../../../src/views/reducers/database-writes.ts'
import { script } from './events.ts'

const seen = (events: ReturnType<typeof script>['events']): ServerView =>
  databases.apply(databases.create(), events).servers.get('db')!
const statement = (session: number, text: string, more: object = {}) => ({
  session,
  client: 'orders',
  database: 'shop',
  text,
  rows: 1,
  durationMs: 0,
  ...more,
})

describe('[J42] a database in the log', () => {
  it('has sessions that wait until their statement is done, or until the server ends', () => {
    const s = script()
    s.add(1, 'db', 'db.statement', statement(1, 'update t'))
    s.add(2, 'db', 'db.wait', { session: 2, client: 'stock', text: 'delete from t', lock: 'a row', blockedBy: [1] })
    expect(
      listWaitingSessions(seen(s.events)).map(({ client, waits }) => [client, waits.since, waits.blockedBy]),
    ).toEqual([['stock', 2e6, [1]]])
    expect(seen(s.events).sessions.get(1)!.said).toBe('update t')
    const done = [...s.events]
    s.add(9, 'db', 'db.statement', statement(2, 'delete from t', { durationMs: 7 }))
    expect(listWaitingSessions(seen(s.events))).toEqual([])
    const crashed = script()
    crashed.events.push(...done)
    crashed.add(5, 'db', 'process.exit', { code: 137, cause: 'crash', detail: '' })
    expect(seen(crashed.events).sessions.size).toBe(0)
  })

  it('counts statements that differ only in their values as one, longest first', () => {
    const s = script()
    for (let i = 0; i < 3; i++)
      s.add(
        i,
        'db',
        'db.statement',
        statement(
          1,
          `select * from t${i > 1 ? '\n ' : ' '}where n = ${i} and a = 'it''s ${i}'`,
          i === 1 ? { code: '22012', rows: null } : {},
        ),
      )
    s.add(4, 'db', 'db.statement', statement(1, 'select pg_sleep(1)', { durationMs: 1000 }))
    expect(listSlowestStatements(seen(s.events))).toEqual([
      { text: 'select pg_sleep(?)', calls: 1, errors: 0, rows: 1, totalMs: 1000, mostMs: 1000 },
      { text: 'select * from t where n = ? and a = ?', calls: 3, errors: 1, rows: 2, totalMs: 0, mostMs: 0 },
    ])
    for (let i = 0; i < 600; i++) s.add(5, 'db', 'db.statement', statement(1, `select a_${'x'.repeat(i)}`))
    expect(seen(s.events).statements.size).toBe(501)
  })

  it('leaves names, placeholders and casts as they are', () => {
    expect(withoutValues('insert into t2 (a1) values ($1, 12, 3.5), ($2, 4, 1)')).toBe(
      'insert into t2 (a1) values ($1, ?, \u2026), ($2, ?, \u2026)',
    )
    expect(withoutValues("select 'open")).toBe('select ?')
  })

  it('pairs a query with its answer', () => {
    const s = script()
    s.add(1, '', 'command', { step: 0, command: { type: 'query', process: 'db', id: 'a', sql: 'select 1' } })
    expect(seen(s.events).queries.get('a')!.answer).toBeNull()
    s.add(3, 'db', 'query.answer', { query: 'a', results: [], notices: [], error: null, transaction: 'open' })
    expect(seen(s.events).queries.get('a')).toMatchObject({ at: 1e6, answeredAt: 3e6, answer: { transaction: 'open' } })
  })

  it.each<[string[], number]>([
    [['BEGIN', 'SELECT count(*) FROM t WHERE a IN ($1)', 'COMMIT', ';'], -1],
    [['BEGIN', 'INSERT INTO t VALUES (1)', 'SELECT 1', 'COMMIT', 'SELECT 1', 'COMMIT'], 3],
    [['select place_order($1)'], 0],
    [['select 1; delete from t'], 0],
    [['select * into copy from t'], 0],
    [['with gone as (delete from t returning *) select * from gone'], 0],
  ])('[U36] knows the last of %j that may have changed a table', (statements, expected) => {
    const s = script()
    for (const text of statements)
      s.add(1, 'db', 'db.statement', { session: 1, client: 'web', database: 'shop', text, rows: 1, durationMs: 0 })
    expect(databaseWrites.apply(databaseWrites.create(), s.events).latest.get('db') ?? -1).toBe(expected)
  })

  it('points at the place of an error', () => {
    expect(markErrorPosition('select 1,\n  \u{1F600}x from t', 14)).toBe('  \u{1F600}x from t\n   ^')
  })
})
