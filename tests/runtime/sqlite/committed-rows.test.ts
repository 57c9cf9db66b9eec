import { afterAll, describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { at, runRequest } from '../labs.ts'
import { fresh, Watched } from '../watched.ts'
import { filesWith, numbers, outline, runPython, SERVE, startLab, toPython, valuesIn, WITH_VOLUME } from './lab.ts'

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

const ITEMS = "CREATE TABLE items (name TEXT); INSERT INTO items VALUES ('cup'), ('pot');"
/** It is too large for the cache, so SQLite writes it to the disk before it is committed. */
const UNCOMMITTED = `PRAGMA cache_size = 5; BEGIN; UPDATE items SET name = 'jug';
  ${numbers(500)} INSERT INTO items SELECT printf('%.900c', 'x') FROM n;`
/** The shell stays, so the program runs in a container with a disk of its own. */
const IN_SHELL = `command: "sh -c 'mkdir -p /data; ${SERVE}; echo over'"`

describe('[J44] inspecting SQLite', () => {
  it.each([
    ['a volume', 'delete', WITH_VOLUME],
    ['a volume', 'wal', WITH_VOLUME],
    ['the container', 'delete', `command: ${SERVE}`],
    ['the container', 'wal', `command: ${SERVE}`],
    ['a tmpfs', 'persist', `command: ${SERVE}, tmpfs: [/data]`],
    ["a shell's container", 'delete', IN_SHELL],
  ])('shows only committed rows of a file in %s, with the journal mode %s', async (_place, mode, settings) => {
    const { watched, python, sql, look } = await startLab(runtime, settings)
    expect(await look()).toEqual({ databases: [], selected: null })
    await python("Path('/data').mkdir(exist_ok=True)")
    await sql('/data/shop', `PRAGMA journal_mode = ${mode}; ${ITEMS}`)
    expect(valuesIn(await look())).toEqual(['pot', 'cup'])

    await sql('/data/shop', UNCOMMITTED)
    await python(`assert Path('/data/shop${mode === 'wal' ? '-wal' : ''}').stat().st_size > 400_000`)
    expect(outline(await look())).toEqual([['/data/shop', 'items 2']])
    expect(valuesIn(await look())).toEqual(['pot', 'cup'])

    await sql('/data/shop', 'COMMIT')
    expect(outline(await look())).toEqual([['/data/shop', 'items 502']])
    expect(valuesIn(await look())).toHaveLength(100)
    await watched.run.stop()
  })

  it.each(['delete', 'wal'])('shows what a crash has left in a volume, with the journal mode %s', async (mode) => {
    const { watched, sql, look, crash } = await startLab(runtime)
    await sql('/data/shop.db', `PRAGMA journal_mode = ${mode}; ${ITEMS} ${UNCOMMITTED}`)
    await sql('/app/cache.db', ITEMS)
    expect(outline(await look()).map(([name]) => name)).toEqual(['/app/cache.db', '/data/shop.db'])
    await crash()
    const left = await look()
    expect(outline(left)).toEqual([['/data/shop.db', 'items 2']])
    expect(valuesIn(left)).toEqual(['pot', 'cup'])
    expect(left.notice).toBe('web is not running. This is the data that it left.')
    await watched.run.stop()
  })

  it('shows the files of a container that waits for its restart', async () => {
    const { watched, sql, look, crash } = await startLab(runtime, `command: ${SERVE}, restart: always`)
    await sql('/app/shop.db', ITEMS)
    await crash()
    expect(await look()).toMatchObject({ notice: expect.stringContaining('not running'), selected: { rows: [{}, {}] } })
    await watched.run.stop()
  })

  it("shows each replica's own files, and the volume that they share", async () => {
    const { watched, sql, look } = await startLab(runtime, `${WITH_VOLUME}, deploy: {replicas: 2}`, ['web-1', 'web-2'])
    await sql('/data/shared.db', ITEMS, 'web-1')
    await sql('/app/own.db', 'CREATE TABLE notes (text)', 'web-2')
    const shared = ['/data/shared.db', 'items 2']
    expect(outline(await look(undefined, undefined, 'web-1'))).toEqual([shared])
    const second = await look('/data/shared.db', undefined, 'web-2')
    expect(outline(second)).toEqual([['/app/own.db', 'notes 0'], shared])
    expect(valuesIn(second)).toEqual(['pot', 'cup'])
    await watched.run.stop()
  })

  it.each([
    ['a program', WITH_VOLUME],
    ['a shell', IN_SHELL],
  ])('leaves the log of %s as it is without looking', async (_what, settings) => {
    const path = '/data/shop.db'
    const report = `import os, random; print(random.random(), id(object()), [(p, p.stat()) for p in Path('/data').iterdir()])`
    const codes = [toPython(path, ITEMS), toPython(path, UNCOMMITTED), report, toPython(path, 'COMMIT'), report]
    const commands = codes.map((code, i) => at(i + 2, runPython(String(i), code)))
    async function play(looks: boolean) {
      const watched = await Watched.start(runtime, runRequest(filesWith(settings), { runId: fresh(), commands }))
      for (const t of codes.map((_, i) => (i + 2.5) * SECOND)) {
        watched.run.pace({ mode: 'until', t })
        await watched.until(() => watched.clocks.at(-1)?.now === t)
        if (looks)
          expect(await watched.run.inspect!('web', {})).toMatchObject({ selected: { table: { name: 'items' } } })
      }
      expect(watched.answer('4')!.status).toBe(200)
      return (await watched.run.stop()).hash
    }
    expect(await play(true)).toBe(await play(false))
  })
})
