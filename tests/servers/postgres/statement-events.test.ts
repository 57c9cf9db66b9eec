import { describe, expect, it } from 'vitest'
import type { DatabaseFact } from '../../../src/contract/database-events.ts'
import { Conversation } from '../../../src/servers/postgres/statement-events.ts'
import { queryMessage, startupMessage } from '../../../src/servers/postgres/frames.ts'

const message = (type: string, body: string): Uint8Array => {
  const bytes = new TextEncoder().encode(`${type}\0\0\0\0${body}`)
  new DataView(bytes.buffer).setInt32(1, bytes.length - 1)
  return bytes
}

function listen(): { facts: DatabaseFact[]; talk: Conversation } {
  const facts: DatabaseFact[] = [],
    talk = new Conversation(3, 'web', (fact) => facts.push(fact))
  talk.sent(startupMessage({ user: 'app', database: 'shop' }), 0)
  talk.received(message('Z', 'I'), 0)
  return { facts, talk }
}

describe('[J7] the events of a session', () => {
  it('tell of simple queries, with the time that they took', () => {
    const { facts, talk } = listen()
    talk.sent(queryMessage('select 1'), 10)
    talk.received(message('C', 'SELECT 1\0'), 12)
    talk.received(message('Z', 'I'), 12)
    talk.over()
    expect(facts).toEqual([
      { kind: 'db.connect', session: 3, client: 'web', user: 'app', database: 'shop', application: '' },
      { kind: 'db.statement', session: 3, client: 'web', database: 'shop', text: 'select 1', durationMs: 2, rows: 1 },
      { kind: 'db.disconnect', session: 3, client: 'web' },
    ])
  })

  it('tell of prepared statements, of errors, and of no statement that was passed over', () => {
    const { facts, talk } = listen()
    const run = (text: string): void => {
      for (const [type, body] of [
        ['P', `\0${text}\0\0\0`],
        ['B', '\0\0\0\0\0\0\0\0'],
        ['E', '\0\0\0\0\0'],
      ])
        talk.sent(message(type!, body!), 5)
    }
    run('update a set b = $1')
    run('selec')
    run('select 2')
    talk.sent(message('S', ''), 5)
    talk.received(message('C', 'UPDATE 7\0'), 5)
    talk.received(message('E', 'SERROR\0C42601\0Msyntax error\0\0'), 5)
    talk.received(message('Z', 'I'), 5)
    run('select 3')
    talk.received(message('C', 'SELECT 0\0'), 6)
    expect(
      facts.slice(1).map((fact) => (fact.kind === 'db.statement' ? [fact.text, fact.rows, fact.code] : fact)),
    ).toEqual([
      ['update a set b = $1', 7, undefined],
      ['selec', null, '42601'],
      ['select 3', 0, undefined],
    ])
  })
})
