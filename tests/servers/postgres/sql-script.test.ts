import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { splitScript } from '../../../src/servers/postgres/sql-script.ts'

const statements = (text: string, variables?: Map<string, string>): unknown[] =>
  [...splitScript(text, variables)].map((part) =>
    'sql' in part ? part.sql.replace(/^(--.*|\/\*.*\*\/)\s*/, '') : part,
  )

describe('[J5] scripts of a new database', () => {
  it('are split where psql would send a statement', () => {
    expect(
      statements(`-- one; two
CREATE TABLE a (b text DEFAULT ';');
/* ; /* ; */ ; */ INSERT INTO a VALUES (E'it\\'s;'), ('x''y;'), ("c;");
DO $$ BEGIN PERFORM 1; END $$; SELECT $a$ ; $$ $a$;
CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; SELECT 2; END;
CREATE RULE r AS ON INSERT TO a DO (DELETE FROM a; SELECT 1);
SELECT date'a\\', a$b$; SELECT 3`),
    ).toEqual([
      "CREATE TABLE a (b text DEFAULT ';')",
      "INSERT INTO a VALUES (E'it\\'s;'), ('x''y;'), (\"c;\")",
      'DO $$ BEGIN PERFORM 1; END $$',
      'SELECT $a$ ; $$ $a$',
      'CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; SELECT 2; END',
      'CREATE RULE r AS ON INSERT TO a DO (DELETE FROM a; SELECT 1)',
      "SELECT date'a\\', a$b$",
      'SELECT 3',
    ])
  })

  it("have psql's own commands and variables", () => {
    expect([
      ...splitScript(`\\c "my shop" ann\nSELECT 'a'\n\\gexec\nSELECT 2 \\g\n\\set a 'b c' :b`, new Map([['b', 'd']])),
    ]).toEqual([
      { line: 1, command: 'c', args: ['"my shop"', 'ann'] },
      { line: 3, makes: "SELECT 'a'" },
      { line: 4, sql: 'SELECT 2' },
      { line: 5, command: 'set', args: ['a', 'b c', 'd'] },
    ])
    expect(statements(`SELECT :a, :'a', :"a", ':a', 1::a, :b`, new Map([['a', "it's"]]))).toEqual([
      `SELECT it's, 'it''s', "it's", ':a', 1::a, :b`,
    ])
  })

  it('keep any text in literals, comments and the rows of a COPY, and count lines', async () => {
    const text = fc
      .array(fc.constantFrom(...`; ' " \\ $ $$ -- ( ) : a é \n \t`.split(' ')))
      .map((parts) => parts.join(''))
    const part = fc.oneof(
      text.map((inside) => ({ sql: `SELECT '${inside.replaceAll("'", "''")}'` })),
      text.map((inside) => ({ sql: `SELECT E'${inside.replace(/['\\]/g, '\\$&')}'` })),
      text.map((inside) => ({ sql: `SELECT /* ${inside} */ $q$${inside} $q$` })),
      text.map((inside) => ({ sql: 'COPY t (a) FROM stdin', rows: `${inside}\n` })),
    )
    await fc.assert(
      fc.property(fc.array(part), (parts) => {
        let script = ''
        const expected = parts.map((one) => {
          script += 'rows' in one ? `${one.sql};\n${one.rows}\\.\n` : `${one.sql};\n`
          return { ...one, line: script.split('\n').length - 1 }
        })
        expect([...splitScript(script)]).toEqual(expected)
      }),
      { seed: 1 },
    )
  })
})
