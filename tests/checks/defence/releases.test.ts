import fs from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { applyChanges, Releases, type Release } from '../../../src/checks/defence/releases.ts'
import { askProgram } from '../../../src/checks/locate/python-program.ts'
import type { Files } from '../../../src/contract/files.ts'
import { buildStarterFiles } from '../../../src/contract/milestones.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { readDefender } from '../../../src/node/python-sources.ts'
import { createProcessRuntime } from '../../../src/node/sandbox/index.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { STYLES } from './styles.ts'

vi.setConfig({ testTimeout: 600_000 })

const program = await readDefender()
const runtime = createProcessRuntime()
afterAll(() => runtime.dispose())

const { lesson } = await loadLesson(path.join(ROOT, 'lessons/04-resilience/20-project-4'))
const MODEL = { ...buildStarterFiles(lesson), ...lesson.solution }
const NOTHING_GIVEN = { start: {} }
const model = new Releases(runtime, program, MODEL)
const ofModel = (await model.listMistakes(lesson, 'a')).mistakes
const ofStyles = (await new Releases(runtime, program, STYLES).listMistakes(NOTHING_GIVEN, 'a')).mistakes

/** Names the texts that do not compile, or that read a global which nothing binds. */
const CHECK = String.raw`import builtins, json, symtable


def tables(table):
    return [table, *(one for child in table.get_children() for one in tables(child))]


def problem(source):
    try:
        compile(source, "changed.py", "exec")
    except SyntaxError as error:
        return str(error)
    top = symtable.symtable(source, "changed.py", "exec")
    symbols = [(table, one) for table in tables(top) for one in table.get_symbols() if table is top or one.is_global()]
    bound = {one.get_name() for _, one in symbols if one.is_assigned() or one.is_imported()}
    return sorted({one.get_name() for _, one in symbols if one.get_name()[0] != "_"} - bound - set(dir(builtins)))


print(json.dumps([f"{found}: {text}" for text in json.load(open("task.json"))["texts"] if (found := problem(text))]))
`

function listBroken(own: Files, versions: Files[]): Promise<unknown> {
  const texts = versions.flatMap((files) =>
    Object.keys(files).flatMap((name) => (files[name] === own[name] ? [] : [files[name]])),
  )
  return askProgram(runtime, { 'check.py': CHECK }, 'check.py', { texts: [...new Set(texts)] })
}

describe('latent mistakes', () => {
  it.each([
    ['lost-lock', 'reserve', 'db.execute("BEGIN")\n'],
    ['lost-lock', 'reserve', '    # One at a time.\n    db.execute("BEGIN IMMEDIATE")\n'],
    ['lost-lock', 'LOCK', 'WHERE id = %s\n"""'],
    ['lost-lock', 'take', 'pg_try_advisory_xact_lock(1)'],
    ['check-then-act', 'take', 'db.execute("SELECT 1 FROM stock WHERE item = ? AND free >= ?", [item, count])'],
    ['check-then-act', 'take', 'free - $1 WHERE item = $2 AND {is_allowed} RETURNING 1", count, item)'],
    ['check-then-act', 'take_mapped', 'update(Stock).where(Stock.item == item, is_allowed)'],
    ['check-then-act', 'take_by_helper', 'bool((await tx.row("SELECT 1 FROM stock WHERE item = :item AND free >= :n",'],
    ['check-then-act', 'take_by_function', 'WHERE item = %s AND {is_allowed} RETURNING 1", [n, item])'],
    ['split-transaction', 'reserve', 'db.commit()\n        db.execute("INSERT INTO outbox'],
    ['split-transaction', 'Ledger.store', '(LOCK, [concert])\n        async with pool.connection() as conn:\n'],
    ['lost-timeout', 'charge', 'timeout=None'],
    ['lost-timeout', 'pay', 'response = await client.post("/charges", json=order)'],
    ['lost-key', 'charge', 'headers={"Accept": "*/*"}'],
    ['lost-key', 'charge', 'KEY: f"{order}-{time.time_ns()}"'],
    ['lost-deduplication', 'on_message', 'message):\n    try:'],
    ['lost-deduplication', 'Ledger.store', 'VALUES (%s)", [key])'],
    ['lost-deduplication', 'place', 'store("jazz", uuid.uuid4().hex)'],
    ['early-ack', 'on_message', '    await message.ack()\n    try:'],
    ['early-ack', 'read_stream', 'entry)\n        await send(client, fields)'],
    ['early-mark', 'relay', 'row["id"])\n    await channel.default_exchange.publish'],
    ['early-mark', 'relay_mapped', 'row.published = True\n    session.commit()\n    await producer'],
    ['split-transaction', 'hold', 'with_for_update=True)\n        session.commit()\n'],
    ['narrow-except', 'unavailable', 'exception_handler(httpx.TimeoutException)'],
    ['leaked-error', 'unavailable', 'f"try later: {traceback.format_exception(error)}"'],
    ['lost-timeout', 'client', 'AsyncClient(timeout=None)'],
    ['endless-retry', 'charge', 'for attempt in itertools.count():'],
    ['lost-retry', 'send', 'stop=tenacity.stop_after_attempt(3)'],
    ['uncapped-backoff', 'charge', 'time.sleep(2**attempt)'],
    ['unsafe-retry', 'notify', '\t\t\tbreak\n\t\texcept requests.RequestException:'],
    ['narrow-except', 'place', 'except httpx.TimeoutException:'],
    ['misread-failure', 'pay', 'case _ if response.status_code >= 402:'],
    ['misread-failure', 'decide', 'is None:\n        return None\n    return DECISIONS.get(code, "declined")'],
    ['unchecked-status', 'send', 'content=body))\n'],
    ['skipped-compensation', 'settle', 'def settle(db, order):\n    db.commit()'],
    ['lost-recovery', 'lifespan', 'async def lifespan(app):\n    yield'],
    ['shared-state', 'place', 'global current_order'],
  ])('[DF7] finds %s in %s, whatever the library', (kind, name, text) => {
    const found = ofStyles.filter((one) => one.kind === kind && one.definition.name === name)
    expect(found.map((one) => applyChanges(STYLES, [one])[one.file])).toContainEqual(expect.stringContaining(text))
  })

  it('[DF7] tries each cause before any twice, and leaves the partners alone', () => {
    expect(new Set(ofModel.slice(0, 19).map(({ kind }) => kind)).size).toBe(19)
    expect(ofModel.filter(({ file }) => !file.startsWith('services/'))).toEqual([])
  })

  it('[DF7] has the same mistakes for another seed, in another order', async () => {
    const [first, second] = [ofModel, (await model.listMistakes(lesson, 'b')).mistakes].map((all) =>
      all.map(({ id }) => id),
    )
    expect(second).not.toEqual(first)
    expect(new Set(second)).toEqual(new Set(first))
    expect(new Set(first).size).toBe(ofModel.length)
  })

  it('[DF7] names a lesson that exists', () => {
    const lessons = new Set([...ofModel, ...ofStyles].map((one) => one.lesson))
    expect([...lessons].filter((id) => !fs.existsSync(path.join(ROOT, 'lessons', id, 'lesson.md')))).toEqual([])
  })
})

/** One run builds them all, which is far quicker than one run for each. */
const BUILD = String.raw`import json
from defend import release

task = json.load(open("task.json"))
print(json.dumps([release(task["learner"], "a", {}, guilty, 6) for guilty in task["ids"]]))
`

describe.each([
  ['the model solution', MODEL, ofModel],
  ['other styles', STYLES, ofStyles],
])('releases of %s', (_name, own: Files, all) => {
  const mistakes = all.slice(0, 20)
  const learner = Object.fromEntries(all.map(({ file }) => [file, own[file]]))
  let built: Promise<Release[]> | undefined
  const releases = () =>
    (built ??= askProgram(runtime, { ...program, 'build.py': BUILD }, 'build.py', {
      learner,
      ids: mistakes.map(({ id }) => id),
    }) as Promise<Release[]>)

  it('[DF8] compiles with each bare mistake, with the repair, and with every selection of the changes', async () => {
    const selections = (await releases()).flatMap(({ changes, guilty, repair }) => [
      changes.with(guilty, repair),
      ...Array.from({ length: 2 ** changes.length }, (_, bits) => changes.filter((_one, i) => bits & (1 << i))),
    ])
    const versions = [...all.map((one) => [one]), ...selections].map((changes) => applyChanges(own, changes))
    expect(await listBroken(own, versions)).toEqual([])
  })

  it('[DF8] can undo each change singly, and keep the lines of the others', async () => {
    const linesOf = (files: Files, file: string) => (files[file] as string).split('\n')
    for (const { changes } of await releases()) {
      expect(changes).toHaveLength(6)
      expect(applyChanges(own, changes.toReversed())).toEqual(applyChanges(own, changes))
      for (const undone of changes) {
        const kept = changes.filter((one) => one !== undone)
        const files = applyChanges(own, kept)
        expect(files).not.toEqual(applyChanges(own, changes))
        for (const { file, lines } of kept.flatMap(({ patches }) => patches))
          expect(linesOf(files, file)).toEqual(expect.arrayContaining(lines))
      }
    }
  })

  it('[DF8] does not give the guilty change away by its place, its size or its title', async () => {
    const sizeOf = ({ patches }: Release['repair']) => patches.reduce((sum, one) => sum + one.lines.length, 0)
    const each = await releases()
    const share = (guess: (changes: Release['changes']) => number) =>
      each.filter(({ changes, guilty }) => guess(changes) === guilty).length / each.length
    expect(share(() => 0)).toBeLessThan(0.4)
    for (const pick of [Math.min, Math.max])
      expect(share((changes) => changes.map(sizeOf).indexOf(pick(...changes.map(sizeOf))))).toBeLessThan(0.4)
    for (const [i, { changes, guilty }] of each.entries()) {
      expect(changes[guilty]!.file).toBe(mistakes[i]!.file)
      expect(new Set(changes.map(({ file }) => file)).size).toBeGreaterThanOrEqual(3)
      for (const { title, definition } of changes)
        expect(title.replace(definition, '')).not.toMatch(/timeout|\block|retry|idempot|\back|commit/i)
    }
  })
})

it('[DF8] repeats a release for a seed, points at the mistake, and has a repair without it', async () => {
  const mistake = ofModel.find(({ kind }) => kind === 'unconfirmed-publish')!
  const release = await model.build(lesson, mistake, 'c')
  expect(await model.build(lesson, mistake, 'c')).toEqual(release)
  const { changes, guilty, line, repair } = release
  const textOf = (all: Release['changes']) => applyChanges(MODEL, all)[mistake.file] as string
  expect(textOf(changes).split('\n')[line - 1]).toContain('producer.send(')
  expect(textOf(changes.with(guilty, repair))).toContain('producer.send_and_wait(')
})
