import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { readLab } from '../../../src/lab/read-lab.ts'
import { ask, printed, started } from './container.ts'

/** In the form that pg_dump writes. */
const DUMP = `--
-- PostgreSQL database dump
--

\\restrict k3y

SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);

CREATE TABLE public.items (id integer NOT NULL, name text);
CREATE TABLE public.empty (id integer);

COPY public.empty (id) FROM stdin;
\\.

COPY public.items (id, name) FROM stdin;
1	it's; a\\tpen
2	\\N
\\.

ALTER TABLE ONLY public.items ADD CONSTRAINT items_pkey PRIMARY KEY (id);

\\unrestrict k3y
`

/** Starts a server with these files in the folder of its init scripts. */
async function startWith(files: Record<string, string | Uint8Array>, env: Record<string, string> = {}) {
  const { db, outputs } = await started(
    { env: { POSTGRES_HOST_AUTH_METHOD: 'trust', ...env } },
    Object.entries(files).map(([name, content]) => ({
      kind: 'file',
      path: `/docker-entrypoint-initdb.d/${name}`,
      bytes: typeof content === 'string' ? new TextEncoder().encode(content) : content,
    })),
  )
  return {
    isUp: outputs.some(({ kind }) => kind === 'listen'),
    log: printed(outputs),
    problems: outputs.flatMap((output) => (output.kind === 'problem' ? [output.message] : [])),
    /** The value of an expression in the database postgres. */
    value: async (sql: string) => /<<(.*)>>/s.exec(await ask(db, 2, `select '<<' || (${sql}) || '>>'`))?.[1],
  }
}
const TABLES =
  "select string_agg(tablename || ' ' || tableowner, ', ' order by tablename) from pg_tables where schemaname = 'public'"

describe('[J5] the init scripts', () => {
  it.each([
    ['dump.sql', DUMP],
    ['dump.sql', DUMP.replaceAll('\n', '\r\n')],
    ['dump.sql.gz', gzipSync(DUMP)],
  ])('load a plain dump as %s', async (name, content) => {
    const { value } = await startWith({ [name]: content })
    expect(await value("select string_agg(coalesce(name, 'none'), '|' order by id) from items")).toBe(
      "it's; a\tpen|none",
    )
  })

  it('name the line of a row that does not fit', async () => {
    const { isUp, log } = await startWith({ 'dump.sql': DUMP.replace('2\t', 'two\t') })
    expect(log).toContain(
      'psql:/docker-entrypoint-initdb.d/dump.sql:21: ERROR:  invalid input syntax for type integer: "two"',
    )
    expect(isUp).toBe(false)
  })

  it('leave out hidden files and folders, which a script may include', async () => {
    const { value, problems } = await startWith({
      '1.sql': '\\set name kept\ncreate table :name ();\n\\ir parts/more.sql\n',
      'parts/more.sql': 'create table more ();',
      'old/drop.sql': 'drop table kept',
      '.x.sql': 'create table hidden ()',
      'data.sql.xz': '',
    })
    expect(await value(TABLES)).toBe('kept postgres, more postgres')
    expect(problems).toEqual([expect.stringContaining('data.sql.xz was not run')])
  })

  it('can create a database for each name in a list, unless it exists', async () => {
    const script = `#!/bin/bash
set -e
for name in $DATABASES; do
  psql -tAc "SELECT 1 FROM pg_database WHERE datname = '$name'" | grep -q 1 || psql -c "CREATE DATABASE $name"
done
echo "there are $(psql -lqt | wc -l)"
`
    const { value, problems, log } = await startWith({ '1.sh': script }, { DATABASES: 'orders postgres payments' })
    expect(
      await value("select string_agg(datname, ' ' order by datname) from pg_database where not datistemplate"),
    ).toBe('orders payments postgres')
    expect([problems, log]).toEqual([[], expect.stringContaining('there are 5\n')])
  })

  it('sign in as psql does', async () => {
    const { value } = await startWith(
      {
        '1.sh':
          'psql -U postgres -c "create table plain ()" -c "create user app superuser"\nexport PGDATABASE=shop\npsql -c "create table elsewhere ()"',
        '2.sql': 'select from elsewhere;\n\\c postgres app\ncreate table owned ();',
      },
      { POSTGRES_DB: 'shop' },
    )
    expect(await value(TABLES)).toBe('owned app, plain postgres')
  })

  it.each([
    ['#!/bin/sh\npsql -c "selec"\npsql -c "create table t ()"', true, 1],
    ['#!/bin/sh\nset -eu\npsql -c "selec"\npsql -c "create table t ()"', false, 0],
    ['psql -c "selec"\npsql -c "create table t ()"', false, 0],
    ['#!/bin/sh\npsql -c "selec"', false, 0],
    ['psql <<SQL\nselec;\ncreate table t ();\nSQL', true, 0],
    ['psql -v ON_ERROR_STOP=1 <<SQL\nselec;\nSQL', false, 0],
    ['psql -h localhost -c "select 1"', false, 0],
  ])('after an error in %j, the server starts: %s', async (script, starts, warnings) => {
    const { isUp, value, problems } = await startWith({ '1.sh': script })
    expect([isUp, problems.length]).toEqual([starts, warnings])
    if (isUp) expect(await value(TABLES)).toBe('t postgres')
  })

  it('stop at a command of psql that a lab lacks, with its line', async () => {
    const { isUp, log } = await startWith({ '1.sql': 'select 1;\n\\if true\n' })
    expect(log).toContain("1.sql:2: error: a lab does not know psql's command \\if true")
    expect(isUp).toBe(false)
  })
})

it.each([
  [
    'image: postgres:18-alpine, volumes: ["data:/var/lib/postgresql/data"]',
    /compose.yaml:3: in Docker, .* refuses to start/,
  ],
  ['image: postgres, volumes: ["data:/var/lib/postgresql/data"]', /Mount the volume at \/var\/lib\/postgresql\./],
  ['image: postgres:17, volumes: ["data:/var/lib/postgresql/data"]', /^$/],
  ['image: postgres:18, volumes: ["data:/var/lib/postgresql"]', /^$/],
  [
    'image: postgres:17, environment: {POSTGRES_INITDB_ARGS: -E UTF8 --locale=C}',
    /POSTGRES_INITDB_ARGS \(--locale=C\) has no effect/,
  ],
  ['image: postgres:17, environment: {POSTGRES_INITDB_ARGS: --encoding=UTF-8 --data-checksums}', /^$/],
])('[J5] a note says where Docker would differ: %s', (service, note) => {
  const { lab } = readLab({ 'compose.yaml': `volumes: {data: {}}\nservices:\n  db: {${service}}\n` })
  expect(lab!.notes?.join('\n') ?? '').toMatch(note)
})
