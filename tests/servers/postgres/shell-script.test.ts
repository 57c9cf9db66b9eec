import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { PsqlCall } from '../../../src/servers/postgres/psql.ts'
import { runShellScript } from '../../../src/servers/postgres/shell-script.ts'
import { Disk } from '../../../src/shell/system/disk.ts'

const VARIABLES = { POSTGRES_USER: 'postgres', POSTGRES_DB: 'shop', BLOG: 'blog' }

async function run(script: string, env: Record<string, string> = VARIABLES) {
  const [made, warnings]: [PsqlCall[], string[]] = [[], []]
  await runShellScript('/init/1.sh', {
    disk: new Disk({ '/init/1.sh': script, '/seed/blog.sql': 'SELECT 2;' }, 0),
    env,
    psql: async (call) => made.push(call) && 0,
    log() {},
    warn: (message) => warnings.push(message),
  })
  return { made, warnings }
}
const calls = async (script: string, env?: Record<string, string>) => (await run(script, env)).made

describe('[J5] shell scripts of a new database', () => {
  it("may call psql with statements between marks, as the image's page shows", async () => {
    expect(
      await calls(`#!/bin/bash
set -e

psql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" \\
  --dbname="$POSTGRES_DB" <<-EOSQL
	CREATE USER \${BLOG} PASSWORD '\${SECRET:-x}';
	DO \\$\\$ BEGIN PERFORM 1; END \\$\\$;
	SELECT 'CREATE DATABASE blog'\\gexec
	EOSQL
echo "done"
`),
    ).toMatchObject([
      {
        user: 'postgres',
        database: 'shop',
        variables: { ON_ERROR_STOP: '1' },
        inputs: [
          {
            script:
              "CREATE USER blog PASSWORD 'x';\nDO $$ BEGIN PERFORM 1; END $$;\nSELECT 'CREATE DATABASE blog'\\gexec\n",
          },
        ],
      },
    ])
  })

  it('or with -c or a file, and without variables where the mark is quoted', async () => {
    expect(
      await calls(`PGPASSWORD=x psql -Upostgres -c "CREATE DATABASE $BLOG" -tAc 'SELECT $BLOG < 1' -1f a.sql
psql blog ann <<'SQL'
SELECT '$BLOG';
SQL
psql < /seed/$BLOG.sql`),
    ).toMatchObject([
      {
        isAtomic: true,
        inputs: [{ command: 'CREATE DATABASE blog' }, { command: 'SELECT $BLOG < 1' }, { file: 'a.sql' }],
      },
      { user: 'ann', database: 'blog', inputs: [{ script: "SELECT '$BLOG';\n" }] },
      { inputs: [{ script: 'SELECT 2;' }] },
    ])
  })

  it.each([
    ['psql', 'postgres', 'postgres'],
    ['psql -U ann', 'ann', 'ann'],
    ['export PGDATABASE=orders\npsql', 'postgres', 'orders'],
    ['PGDATABASE=orders\npsql', 'postgres', 'postgres'],
    ['PGUSER=ann PGDATABASE=$BLOG psql', 'ann', 'blog'],
    ['NAME="my shop"\npsql -d "$NAME" ann', 'ann', 'my shop'],
  ])('%j signs in as %s at %s', async (script, user, database) =>
    expect(await calls(script)).toMatchObject([{ user, database }]),
  )

  it('pass any value of a variable on as it is', async () => {
    await fc.assert(
      fc.property(fc.string(), async (VALUE) => {
        expect(await calls('psql -c "a $VALUE"', { VALUE })).toMatchObject([{ inputs: [{ command: `a ${VALUE}` }] }])
      }),
      { seed: 1 },
    )
  })

  it.each([
    ['true\ncreatedb shop', '/init/1.sh:2: a lab has no `createdb` here. Do this step with psql'],
    ['python3 seed.py', '/init/1.sh:1: a lab has no `python3` here'],
    ['psql postgres://db/shop', 'takes no connection string'],
    ['psql -c "a', '/init/1.sh:1: the quote " is never closed'],
    ['curl -f http://seeds/shop.sql', 'a lab cannot connect to seeds from here'],
    ['while true; do psql -c x; done', 'without letting time pass'],
  ])('%j is reported, and the server starts all the same', async (script, warning) =>
    expect((await run(script)).warnings).toEqual([expect.stringContaining(warning)]),
  )

  it('cannot wait for ever', () => expect(run('while true; do sleep 5; done')).rejects.toThrow('more than 10 minutes'))
})
