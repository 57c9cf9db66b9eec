import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { HAS_PGVECTOR } from '../../../src/contract/database-events.ts'
import type { Process, ProcessInput } from '../../../src/contract/process.ts'
import { queryMessage, startupMessage } from '../../../src/servers/postgres/frames.ts'
import { ServerMemory } from '../../../src/servers/postgres/memory.ts'
import { withPostgres } from '../../../src/servers/postgres/process.ts'
import { collectGarbage } from '../../collect-garbage.ts'
import { ask, factory, printed, read, SPEC, started } from './container.ts'

const DATA = [{ target: '/var/lib/postgresql/data', readOnly: false }]

/** An earlier test may have left one. */
const takeSpareMemory = () => new ServerMemory()

/** Starts a server, and returns the memories that were made meanwhile. A spy would keep them alive. */
async function startWatchingMemories() {
  const memories: WeakRef<WebAssembly.Memory>[] = []
  const { Memory } = WebAssembly
  WebAssembly.Memory = class extends Memory {
    constructor(descriptor: WebAssembly.MemoryDescriptor) {
      super(descriptor)
      memories.push(new WeakRef(this))
    }
  }
  const { db } = await started({}).finally(() => (WebAssembly.Memory = Memory))
  return { db, memories }
}

describe('the image of PostgreSQL', () => {
  it('[J5] does not start without a password', async () => {
    const { outputs } = await started({ env: {} })
    expect(printed(outputs)).toContain('You must specify POSTGRES_PASSWORD to a non-empty value')
    expect(outputs.at(-1)).toMatchObject({ kind: 'exit', code: 1 })
  })

  it('[J1] has pgvector only in its images, whichever server was started before', async () => {
    const hasVector = async (env: Record<string, string>): Promise<boolean> => {
      const { db } = await started({ env: { ...SPEC.env, ...env } })
      return (await ask(db, 5, 'create extension vector')).includes('CREATE EXTENSION')
    }
    expect([await hasVector({}), await hasVector({ [HAS_PGVECTOR]: '1' }), await hasVector({})]).toEqual([
      false,
      true,
      false,
    ])
  })

  it('shows that it lives before each statement of its scripts, so that a slow start does not count as a hang', async () => {
    const signsWith = async (script: string): Promise<number> => {
      let signs = 0
      const db = await withPostgres(factory, read, () => {
        signs++
      }).create({ ...SPEC, files: { '/docker-entrypoint-initdb.d/1.sql': script } })
      await db.step(0, [{ kind: 'start' }])
      return signs
    }
    expect([await signsWith(''), await signsWith('select 1; select 2; select 3;')]).toEqual([2, 5])
  })

  it('[J5] runs its scripts, and keeps the data that are on a volume', async () => {
    const script = new TextEncoder().encode("create table t (a text); insert into t values ('kept');")
    const shell = new TextEncoder().encode(
      "psql -v ON_ERROR_STOP=1 -U \"$POSTGRES_USER\" <<EOSQL\nselect 'insert into t values (''$POSTGRES_DB'')'\\gexec\nEOSQL\n",
    )
    const { db } = await started({ volumes: DATA }, [
      { kind: 'file', path: '/docker-entrypoint-initdb.d/1.sql', bytes: script },
      { kind: 'file', path: '/docker-entrypoint-initdb.d/2.sh', bytes: shell },
    ])
    expect(await ask(db, 4, 'select a from t')).toContain('postgres')
    expect(await ask(db, 2, 'select a from t')).toContain('kept')
    const left = db.disk!(false)
    expect(await ask((await started({ volumes: DATA, disk: left })).db, 2, 'select a from t')).toContain('kept')
    expect(await ask((await started({ disk: left })).db, 2, 'select a from t')).toContain('relation "t" does not exist')
  })

  it('[J5] an error in a script ends the start', async () => {
    const { outputs } = await started({}, [
      { kind: 'file', path: '/docker-entrypoint-initdb.d/1.sql', bytes: new TextEncoder().encode('selec 1') },
    ])
    expect(printed(outputs)).toContain('syntax error at or near "selec"')
    expect(outputs.at(-1)).toMatchObject({ kind: 'exit', code: 1 })
  })

  it('[J7] tells who waits for whose lock', async () => {
    const { db } = await started({})
    await ask(db, 2, 'create table t (a int)')
    await ask(db, 6, 'begin; lock table t')
    const address = { host: '10.0.0.3', port: 40000 }
    await db.step(0, [
      { kind: 'accepted', fd: 4, port: 5432, local: address, peer: address, from: 'web' },
      { kind: 'data', fd: 4, bytes: startupMessage({ user: 'postgres' }) },
    ])
    const { outputs } = await db.step(0, [{ kind: 'data', fd: 4, bytes: queryMessage('select * from t') }])
    expect(outputs).toContainEqual({
      kind: 'database',
      fact: expect.objectContaining({ kind: 'db.wait', client: 'web', text: 'select * from t', lock: 'relation' }),
    })
  })

  it('[J9] goes back to a moment at which nobody waits, also in another process', async () => {
    const { db } = await started({})
    await ask(
      db,
      2,
      'create table t (id serial, a int); create function f(int) returns int language plpgsql as $$ begin return $1 + 1; end $$; select f(1)',
    )
    await ask(db, 4, 'create temp table own (a int); select pg_backend_pid()')
    const moment = db.checkpoint()
    const again = async (process: Process): Promise<unknown> => {
      const data = (fd: number, text: string): ProcessInput => ({ kind: 'data', fd, bytes: queryMessage(text) })
      return [
        await process.step(5e9, [data(2, 'insert into t (a) values (f(5)) returning *, now()')]),
        await process.step(6e9, [data(4, 'insert into own select a from t returning a, gen_random_uuid()')]),
        await ask(process, 6, 'select pg_backend_pid(), count(*) from t'),
      ]
    }
    const first = await again(db)
    expect(JSON.stringify(first)).toContain('"rows":1')
    await ask(db, 8, "drop table t; create extension pg_trgm; checkpoint; begin; select similarity('a', 'b')")
    db.restore(moment)
    expect(await again(db)).toEqual(first)
    const other = await factory.create(SPEC)
    other.restore(moment)
    expect(await again(other)).toEqual(first)
    // A statement that waits has a stack, which cannot be saved.
    await ask(other, 10, 'begin; lock table t')
    await ask(other, 12, 'select * from t')
    expect([other.hasCheckpoint!(), other.checkpoint()]).toEqual([false, null])
    other.restore(moment)
    expect(await again(other)).toEqual(first)
  })

  it.each(['is killed', 'goes back and is killed'])(
    '[J11] leaves no memory behind if it %s while a statement waits',
    async (how) => {
      takeSpareMemory()
      const { db, memories } = await startWatchingMemories()
      const moment = db.checkpoint()
      await ask(db, 2, 'select pg_sleep(10)')
      expect(db.hasCheckpoint!()).toBe(false)
      if (how !== 'is killed') db.restore(moment)
      db.kill()
      expect(memories.length).toBeGreaterThan(0)
      // V8 keeps a function's objects alive while it optimises the function in the background.
      const countLiving = async (): Promise<number> => {
        await collectGarbage()
        return memories.filter((memory) => memory.deref() !== undefined).length
      }
      await expect.poll(countLiving, { timeout: 30_000 }).toBe(0)
    },
  )

  it('[J11] passes its memory on to the next server, which finds nothing of it', async () => {
    const work = async (db: Process): Promise<string[]> => [
      await ask(db, 2, 'create table notes as select g, md5(g::text) from generate_series(1, 5000) g'),
      await ask(db, 3, 'select count(*), txid_current(), pg_current_wal_insert_lsn() from notes'),
    ]
    takeSpareMemory()
    const first = await startWatchingMemories()
    const memory = first.memories[0]!.deref()!
    const onNew = await work(first.db)
    first.db.kill()
    const second = await startWatchingMemories()
    expect(second.memories).toEqual([])
    expect(Buffer.from(memory.buffer).includes(createHash('md5').update('5000').digest('hex'))).toBe(false)
    expect(await work(second.db)).toEqual(onNew)
    expect(onNew[1]).toContain('5000')
  })

  it('[J11] keeps its memory if it is killed in the middle of a step', async () => {
    takeSpareMemory()
    const { db, memories } = await startWatchingMemories()
    const memory = memories[0]!.deref()
    const step = db.step(1, [])
    db.kill()
    expect((await startWatchingMemories()).memories.map((one) => one.deref() === memory)).toEqual([false])
    await step
  })

  it('[J4] a signal ends it in good order', async () => {
    const { db } = await started({})
    const { outputs } = await db.step(0, [{ kind: 'signal', signal: 'SIGTERM' }])
    expect(printed(outputs)).toContain('database system is shut down')
    expect(outputs.at(-1)).toMatchObject({ kind: 'exit', code: 0 })
  })
})
