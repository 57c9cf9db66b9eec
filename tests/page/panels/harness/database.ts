import type { WorldCommand } from '../../../../src/contract/commands.ts'
import type { LabEvent } from '../../../../src/contract/events.ts'
import type { Inspection, Table, TableChoice } from '../../../../src/contract/table-inspection.ts'
import type { Lab } from '../../../../src/contract/lab.ts'
import type { QueryAnswer } from '../../../../src/contract/database-queries.ts'
import { script } from '../../../views/reducers/events.ts'
import { lab as lessonLab } from './lesson.ts'

const service = { ...lessonLab.services[0]!, dependsOn: [], published: [] }
const LAB: Lab = {
  name: 'shop',
  services: [
    {
      ...service,
      name: 'orders',
      dependsOn: [{ service: 'db', condition: 'service_started' }],
      published: [{ host: 8001, container: 8001 }],
    },
    { ...service, name: 'stock', dependsOn: [{ service: 'db', condition: 'service_started' }] },
    { ...service, name: 'db', image: 'postgres:17', broker: 'postgres', command: [], ports: [5432] },
  ],
}

/** Two services and their database: one holds a row, and the other and the learner wait for it. */
export function databaseRun(): { lab: Lab; events: LabEvent[] } {
  const s = script()
  for (const [i, { name, ports }] of LAB.services.entries()) {
    s.start(i, name)
    s.add(5, name, 'process.ready', { port: ports[0]! })
  }
  const done = (
    t: number,
    session: number,
    client: string,
    text: string,
    rows: number | null,
    durationMs = 0,
    code?: string,
  ): void => {
    s.add(t, 'db', 'db.statement', {
      session,
      client,
      database: 'shop',
      text,
      rows,
      durationMs,
      ...(code === undefined ? {} : { code, error: 'duplicate key value violates unique constraint "orders_pkey"' }),
    })
  }
  s.add(10, 'db', 'db.connect', { session: 11, client: 'orders', user: 'postgres', database: 'shop', application: '' })
  s.add(11, 'db', 'db.connect', { session: 12, client: 'stock', user: 'postgres', database: 'shop', application: '' })
  for (let i = 0; i < 40; i++)
    done(
      20 + i,
      11,
      'orders',
      `INSERT INTO orders (customer, item, n) VALUES ('customer-${i}', 'cup', ${i})`,
      1,
      0,
      i === 7 ? '23505' : undefined,
    )
  done(70, 12, 'stock', 'SELECT pg_sleep($1)', 1, 1500)
  done(80, 11, 'orders', 'UPDATE stock SET n = n - $1 WHERE item = $2', 1)
  s.add(90, 'db', 'db.wait', {
    session: 12,
    client: 'stock',
    text: 'UPDATE stock SET n = n + $1 WHERE item = $2',
    lock: 'a row of stock',
    blockedBy: [11],
  })
  s.add(700, '', 'note', { text: 'orders works on' })
  return { lab: LAB, events: s.events }
}

const answer = (more: Partial<QueryAnswer>): Omit<QueryAnswer, 'query'> => ({
  results: [],
  notices: [],
  error: null,
  transaction: 'none',
  ...more,
})
const rows = (columns: string[], all: (string | null)[][], count = all.length) =>
  answer({ results: [{ columns, rows: all, count, tag: `SELECT ${count}` }] })

/**
 * What this database answers: some orders, an error for what it does not know, and nothing to an UPDATE, which waits.
 */
export function databaseEvents(
  command: Extract<WorldCommand, { type: 'query' | 'cancel' }>,
  at: { t: number },
): object[] {
  const { process } = command
  if (command.type === 'cancel')
    return [
      {
        ...at,
        process,
        kind: 'query.answer',
        query: waits,
        ...answer({ error: { code: '57014', message: 'canceling statement due to user request' } }),
      },
    ]
  const { id: query, sql } = command
  if (/^update/i.test(sql)) {
    waits = query
    return [
      {
        ...at,
        process,
        kind: 'db.wait',
        session: 13,
        client: 'db',
        text: sql,
        lock: 'a row of stock',
        blockedBy: [12],
      },
    ]
  }
  const said = /from orders/.test(sql)
    ? rows(
        ['id', 'customer', 'note', 'placed'],
        Array.from({ length: 200 }, (_, i) => [
          String(i),
          `<img src=x onerror=alert(1)> ${i}`,
          i % 3 === 0 ? null : 'a note that is rather long, for a cell',
          '2026-12-20 15:04:05+00',
        ]),
        1234,
      )
    : answer({
        error: {
          code: '42P01',
          message: `relation "nothing" does not exist`,
          position: sql.indexOf('nothing') + 1,
        },
      })
  return [{ ...at, process, kind: 'query.answer', query, ...said }]
}
let waits = ''

const table = (database: string, schema: string, name: string, count: number): Table => ({
  database,
  schema,
  name,
  count,
  isView: false,
  columns: ['id', 'note'].map((name) => ({ name, type: 'text', isNullable: true, isKey: false, default: null })),
})
const SHOP = [table('shop', 'public', 'orders', 1234), table('shop', 'old', 'Mixed Case', 0)]
const STOCK = [table('stock', 'public', 'items', 3)]

/** The tables of this database. It counts the calls in `inspections`, for the tests. */
export async function inspectDatabase(_process: string, choice: TableChoice): Promise<Inspection> {
  Object.assign(globalThis, { inspections: ++inspections })
  const all = [...SHOP, ...STOCK]
  const table =
    all.find(({ name }) => name === choice.name) ?? all.find(({ database }) => database === choice.database) ?? all[0]!
  const rows = Array.from({ length: Math.min(100, table.count!) }, (_, i) => ({
    written: 900 - i,
    values: [`${table.name}-${i}`, i % 3 === 2 ? null : '<img src=x onerror=alert(1)>'],
  }))
  const databases = [
    { name: 'shop', tables: SHOP },
    { name: 'stock', tables: STOCK },
    { name: 'postgres', tables: [] },
  ]
  return { databases, selected: { table, rows } }
}
let inspections = 0
