import { describe, expect, it } from 'vitest'
import { concat } from '../../src/lib/bytes.ts'
import type { QueryAnswer } from '../../src/contract/database-queries.ts'
import { booted, events, lab, service, str, text, type Script } from './fake-process.ts'

const int = (value: number, size = 4): Uint8Array => new Uint8Array(size).map((_, i) => value >>> ((size - 1 - i) * 8))
const message = (kind: string, ...parts: Uint8Array[]): Uint8Array =>
  concat([text(kind), int(parts.reduce((sum, part) => sum + part.length, 4)), ...parts])
const row = (...values: (string | null)[]): Uint8Array =>
  message(
    'D',
    int(values.length, 2),
    ...values.map((value) => (value === null ? int(-1) : concat([int(text(value).length), text(value)]))),
  )
const columns = (...names: string[]): Uint8Array =>
  message('T', int(names.length, 2), ...names.map((name) => concat([text(`${name}\0`), new Uint8Array(18)])))
const done = (tag: string): Uint8Array => message('C', text(`${tag}\0`))
const ready = (state: string): Uint8Array => message('Z', text(state))

/**
 * A database that knows some answers, sends them in small pieces, and prints what it hears. What it has no answer to
 * waits until it is cancelled.
 */
const database = (
  answers: Record<string, Uint8Array[]>,
  greeting = [message('R', int(0)), message('K', int(7), int(99)), ready('I')],
): Script<{ waiting: number }> => ({
  memory: () => ({ waiting: 0 }),
  step({ inputs, memory, out }) {
    for (const input of inputs) {
      if (input.kind === 'start') out({ kind: 'listen', port: 5432 })
      if (input.kind === 'accepted') out({ kind: 'stdout', text: `from ${input.peer.host}` })
      if (input.kind !== 'data') continue
      const [first] = input.bytes
      const send = (fd: number, parts: Uint8Array[]): void => {
        const all = concat(parts)
        for (let at = 0; at < all.length; at += 7) out({ kind: 'send', fd, bytes: all.slice(at, at + 7) })
      }
      if (first === 0x51) {
        const sql = str(input.bytes.slice(5, -1))
        out({ kind: 'stdout', text: sql })
        if (answers[sql]) send(input.fd, answers[sql])
        else memory.waiting = input.fd
      } else if (input.bytes.length === 16) {
        out({ kind: 'stdout', text: `cancel ${input.bytes[11]} ${input.bytes[15]}` })
        out({ kind: 'close', fd: input.fd })
        send(memory.waiting, [
          message('E', text('SERROR\0C57014\0Mcanceling statement due to user request\0\0')),
          ready('E'),
        ])
      } else {
        out({ kind: 'stdout', text: str(input.bytes.slice(8)).replaceAll('\0', ' ').trim() })
        send(input.fd, greeting)
      }
    }
  },
})

async function world(script: Script<any>, environment: Record<string, string> = {}) {
  const made = await booted({
    scripts: { db: script, web: script },
    lab: lab(service('db', { broker: 'postgres', environment }), service('web')),
  })
  await made.runUntil(1e6)
  return {
    world: made,
    ask: (sql: string, id = sql, process = 'db') => made.apply({ type: 'query', process, id, sql }),
    answers: () =>
      events(made, 'query.answer').map(
        ({ seq: _seq, t: _t, kind: _kind, process: _process, ...answer }): QueryAnswer => answer,
      ),
    printed: () => events(made, 'stdout').map((event) => event.text),
  }
}

const nothing = { results: [], notices: [], error: null, transaction: 'none' }

describe("[J40] the learner's queries to a database", () => {
  it("have one session, inside the server's container, whose transaction stays open", async () => {
    const lab = await world(
      database({
        begin: [done('BEGIN'), ready('T')],
        'select 1': [columns('a', 'b'), row('1', null), row('\u00fc', ''), done('SELECT 2'), ready('T')],
      }),
      { POSTGRES_USER: 'ann', POSTGRES_DB: 'shop' },
    )
    lab.ask('begin')
    lab.ask('select 1')
    await lab.world.runUntil(Infinity)
    expect(lab.printed()).toEqual([
      'from 127.0.0.1',
      'user ann database shop application_name Database panel',
      'begin',
      'select 1',
    ])
    expect(lab.answers()).toEqual([
      { ...nothing, query: 'begin', results: [{ columns: [], rows: [], count: 0, tag: 'BEGIN' }], transaction: 'open' },
      {
        ...nothing,
        query: 'select 1',
        results: [
          {
            columns: ['a', 'b'],
            rows: [
              ['1', null],
              ['\u00fc', ''],
            ],
            count: 2,
            tag: 'SELECT 2',
          },
        ],
        transaction: 'open',
      },
    ])
    expect(events(lab.world, 'net.connect')).toEqual([])
  })

  it('keep the first rows and the beginning of long values, and count all rows', async () => {
    const lab = await world(
      database({
        all: [
          columns('a'),
          ...Array.from({ length: 250 }, () => row('x'.repeat(2000))),
          done('SELECT 250'),
          ready('I'),
        ],
      }),
    )
    lab.ask('all')
    await lab.world.runUntil(Infinity)
    const [result] = lab.answers()[0]!.results
    expect([result!.count, result!.rows.length, result!.rows[0]![0]!.length]).toEqual([250, 200, 1001])
  })

  it('can be cancelled while they wait', async () => {
    const lab = await world(database({ after: [done('X'), ready('E')] }))
    lab.ask('update')
    lab.ask('after')
    await lab.world.runUntil(1e9)
    expect(lab.answers()).toEqual([])
    lab.world.apply({ type: 'cancel', process: 'db' })
    await lab.world.runUntil(Infinity)
    expect(lab.printed()).toContain('cancel 7 99')
    expect(lab.answers().map(({ query, error, transaction }) => [query, error?.code, transaction])).toEqual([
      ['update', '57014', 'failed'],
      ['after', undefined, 'failed'],
    ])
    expect(lab.world.state.sqlSessions).toHaveLength(1)
  })

  it('say why there is no answer: the server is down, goes away, or refuses', async () => {
    const lab = await world(database({}))
    lab.ask('waits')
    await lab.world.runUntil(2e9)
    lab.world.apply({ type: 'crash', process: 'db' })
    await lab.world.runUntil(3e9)
    lab.ask('too late')
    lab.ask('x', 'x', 'web')
    await lab.world.runUntil(Infinity)
    expect(lab.answers().map(({ query, error }) => [query, error?.message])).toEqual([
      ['waits', 'the server closed the connection'],
      ['too late', 'db is not running'],
    ])
    expect(events(lab.world, 'note').map((note) => note.text)).toEqual(['web is no database: nothing was done'])
    const refusing = await world(
      database({}, [message('E', text('SFATAL\0C53300\0Msorry, too many clients already\0\0'))]),
    )
    refusing.ask('x')
    await refusing.world.runUntil(1e9)
    refusing.world.apply({ type: 'crash', process: 'db' })
    await refusing.world.runUntil(Infinity)
    expect(refusing.answers()[0]!.error).toEqual({ code: '53300', message: 'sorry, too many clients already' })
  })

  it('are part of the log: a run with queries replays to the same hash', async () => {
    const script = database({ a: [done('A'), ready('I')] })
    const first = await world(script)
    first.ask('a')
    await first.world.runUntil(Infinity)
    const again = await booted({
      scripts: { db: script, web: script },
      lab: lab(service('db', { broker: 'postgres' }), service('web')),
      commands: first.world.state.recorded,
    })
    await again.runUntil(Infinity)
    expect(events(again, 'query.answer')).toEqual(events(first.world, 'query.answer'))
    expect(again.log.hash()).toBe(first.world.log.hash())
  })
})
