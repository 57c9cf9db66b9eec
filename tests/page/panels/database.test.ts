import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { DatabaseContents, Row, Table } from '../../../src/contract/table-inspection.ts'
import { runPsqlCommands, withHint } from '../../../src/page/panels/database/psql.ts'
import { nextReading, NO_READING, rowKey, tableKey } from '../../../src/page/panels/database/readings.ts'

const table = (database: string, name: string, count = 3): Table => ({
  database,
  schema: 'public',
  name,
  isView: false,
  count,
  columns: [{ name: 'id', type: 'text', isNullable: false, isKey: true, default: null }],
})
const ITEMS = table('stock', 'items')
const DATABASES = [
  { name: 'stock', tables: [ITEMS, table('stock', 'Old Items')] },
  { name: 'postgres', tables: [] },
]

describe("[U36] psql's commands", () => {
  const answerTo = (text: string, database = 'stock') => runPsqlCommands(text, database, DATABASES).answer!

  it('choose the database for the lines that follow', () => {
    expect(runPsqlCommands(' \\c stock;\r\nselect 1', 'postgres', DATABASES)).toEqual({
      database: 'stock',
      sql: 'select 1',
      answer: null,
    })
    expect(runPsqlCommands('\\c stok\ndrop table items', 'postgres', DATABASES)).toMatchObject({
      database: 'postgres',
      sql: '',
      answer: { error: { message: 'database "stok" does not exist', hint: 'Choose one of: stock, postgres.' } },
    })
  })

  it('list and describe tables', () => {
    expect(answerTo('\\dt').results[0]!.rows.map(([, name]) => name)).toEqual(['items', 'Old Items'])
    expect(answerTo('\\d+ Public.ITEMS').results[0]!.rows).toEqual([['id', 'text', 'not null', '', 'primary key']])
    expect(answerTo('\\l').results[0]!.count).toBe(2)
  })

  it('say where else to look, and what else to type', () => {
    expect(answerTo('\\dt', 'postgres').error!.hint).toContain('Try another database: stock.')
    expect(answerTo('\\x').error!.hint).toContain('\\c DATABASE')
    const missing = { ...answerTo('\\l'), error: { code: '42P01', message: 'relation "items" does not exist' } }
    expect(withHint(missing, 'postgres', DATABASES).error!.hint).toContain('stock')
  })

  it('find any quoted name, and either answer a text or send it', async () => {
    await fc.assert(
      fc.property(fc.string({ minLength: 1 }), (name) => {
        const quoted = `"${name.replaceAll('"', '""')}"`
        const databases = [{ name, tables: [table(name, name)] }]
        expect(runPsqlCommands(`\\c ${quoted}\n\\d ${quoted}`, 'postgres', databases)).toMatchObject({
          database: name,
          answer: { error: null },
        })
        expect(runPsqlCommands(`\\${name}`, 'stock', DATABASES)).toMatchObject({ sql: '', answer: {} })
        expect(runPsqlCommands(`select ${name}`, 'stock', null).sql).toBe(`select ${name}`)
      }),
      { seed: 1, numRuns: 200 },
    )
  })
})

describe('[U36] the rows that are marked as new', () => {
  const row = (written: number): Row => ({ written, values: [String(written)] })
  const contents = (rows: Row[]): DatabaseContents => ({ databases: DATABASES, selected: { table: ITEMS, rows } })
  const freshAfter = (...readings: Row[][]) => [
    ...readings.map(contents).reduce(nextReading, NO_READING).seen.get(tableKey(ITEMS))!.fresh,
  ]

  it('are those of the last change', () => {
    expect(freshAfter([row(1)])).toEqual([])
    expect(freshAfter([], [row(1)], [row(2), row(1)], [row(2), row(1)])).toEqual([rowKey(row(2))])
  })

  it('are not the older ones that a deletion brings into view', () => {
    const rows = Array.from({ length: 101 }, (_, i) => row(200 - i))
    expect(freshAfter(rows.slice(0, 100), rows.slice(1))).toEqual([])
  })
})
