import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { numbers, outline, startLab, valuesIn } from './lab.ts'

const runtime = createNodeRuntime()
let lab: Awaited<ReturnType<typeof startLab>>
beforeAll(async () => {
  lab = await startLab(runtime)
})
// This also shows that the service still responds.
afterEach(() => lab.python("connect.cache_clear()\nfor path in Path('/data').iterdir(): path.unlink()"))
afterAll(() => runtime.dispose())

const FILE = '/data/a.db'
const FOR_EVER = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)'
const errorOf = async (name: string) => (await lab.look(FILE, name)).selected!.error

describe('[J44] inspecting a hostile SQLite file', () => {
  it('reads odd names and values', async () => {
    const odd = 'a "b"; drop table keyed; --'
    await lab.sql(
      FILE,
      `CREATE TABLE "a ""b""; drop table keyed; --" ("x""y", rowid, twice AS (rowid * 2));
      INSERT INTO "a ""b""; drop table keyed; --" VALUES
        (zeroblob(100000), 9223372036854775807), (x'00ff', 9e999), (CAST(x'41ff' AS TEXT), NULL), (printf('%.2000c', 'ü'), -1);
      CREATE TABLE keyed (name PRIMARY KEY) WITHOUT ROWID; INSERT INTO keyed VALUES ('b'), ('c'), ('a');`,
    )
    const { selected } = await lab.look(FILE, odd)
    expect(selected!.table.columns.map(({ name }) => name)).toEqual(['x"y', 'rowid', 'twice'])
    expect(selected!.rows.map(({ values }) => values)).toEqual([
      [`${'ü'.repeat(1000)}\u2026`, '-1', '(computed)'],
      ['A\ufffd', null, '(computed)'],
      ["x'00ff'", 'inf', '(computed)'],
      [`x'${'00'.repeat(16)}\u2026' (100,000 bytes)`, '9223372036854775807', '(computed)'],
    ])
    expect(valuesIn(await lab.look(FILE, 'keyed'))).toEqual(['c', 'b', 'a'])
  })

  it('reads a view only if it is named, and gives up on one that never ends', async () => {
    await lab.python(`connect('${FILE}').create_function('own', 0, print)`)
    await lab.sql(
      FILE,
      `CREATE VIEW endless AS ${FOR_EVER} SELECT i FROM n;
      CREATE VIEW counting AS ${FOR_EVER} SELECT count(*) FROM n;
      CREATE VIEW huge AS SELECT zeroblob(900000000);
      CREATE VIEW slow AS ${FOR_EVER} SELECT sum(instr(printf('%.950c', 'a'), printf('%.450c', 'a') || i)) FROM n;
      CREATE VIEW calling AS SELECT own();`,
    )
    expect((await lab.look()).selected).toBeNull()
    expect(valuesIn(await lab.look(FILE, 'endless'))).toHaveLength(100)
    expect(await errorOf('counting')).toBe('it takes too much work')
    expect(await errorOf('slow')).toBe('it takes too much work')
    expect(await errorOf('huge')).toBe('it has a value that is too long')
    expect(await errorOf('calling')).toBe('no such function: own')
  })

  it('names damaged and oversized files, and still reads the others', async () => {
    await lab.sql(FILE, 'CREATE TABLE items (name); INSERT INTO items VALUES (1)')
    await lab.python(`good = Path('${FILE}').read_bytes()
half = len(good) // 2
Path('/data/b.db').write_text('not a database, ' * 100)
Path('/data/c.db').write_bytes(good[:half] + b'\\xff' * half)
Path('/data/d.db').touch()
with open('/data/e.db', 'wb') as large:
    large.write(good)
    large.truncate(33 * 1024 * 1024)`)
    const contents = await lab.look('/data/c.db', 'items')
    expect(outline(contents)).toEqual([
      [FILE, 'items 1'],
      ['/data/b.db', 'it is damaged, or it is not an SQLite file'],
      ['/data/c.db', 'items null'],
      ['/data/d.db', ''],
      ['/data/e.db', expect.stringContaining('at most 32 MB')],
    ])
    expect(contents.selected!.error).toBe('the file is damaged')
  })

  it('says that it leaves out files and tables', async () => {
    await lab.sql(FILE, Array.from({ length: 201 }, (_, i) => `CREATE TABLE t${i} (x);`).join(''))
    await lab.python("for i in range(24): Path(f'/data/b{i}.db').touch()")
    const { databases, notice } = await lab.look()
    expect([databases.length, notice]).toEqual([20, 'Only the first 20 of 25 files are listed.'])
    expect([databases[0]!.tables.length, databases[0]!.hasMoreTables]).toEqual([200, true])
  })

  it('reads fewer rows of a very wide table', async () => {
    const columns = Array.from({ length: 100 }, (_, i) => `printf('%.1000c', 'x') AS c${i}`)
    await lab.sql(FILE, `CREATE TABLE wide AS ${numbers(50)} SELECT ${columns.join()} FROM n`)
    expect((await lab.look()).selected).toMatchObject({ table: { count: 50 }, rows: { length: 11 } })
  })

  it("runs none of the service's modules", async () => {
    await lab.sql(FILE, 'CREATE TABLE items (name)')
    await lab.python("for name in 'json', 'sitecustomize', 'faultline': Path(f'/tmp/{name}.py').write_text('1 / 0')")
    expect(outline(await lab.look())).toEqual([[FILE, 'items 0']])
  })
})
