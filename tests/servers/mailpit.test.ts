import { describe, expect, it } from 'vitest'
import { concatOrReuse } from '../../src/lib/bytes.ts'
import { SECOND } from '../../src/lib/time.ts'
import { serverAlone } from './http-server.ts'

const encoder = new TextEncoder()
const SMTP = 1025
const MAIL =
  'From: "Ann Lee" <ann@example.com>\r\nTo: bob@example.com\r\nSubject: =?utf-8?q?Gr=C3=BC=C3=9Fe?= =?utf-8?b?IGFuIEJvYg==?=\r\n\r\nHello\r\n..dot\r\n'

/** Says these lines on one connection, and returns all replies. */
async function mailbox(env: Record<string, string> = {}) {
  const { process, outputs, ask } = await serverAlone('mailpit', { env })
  let fd = 1001
  const say = async (...texts: string[]): Promise<string[]> => {
    fd += 2
    const ends = { local: { host: '10.0.0.9', port: SMTP }, peer: { host: '10.0.0.2', port: 4000 } }
    const all = (await process.step(SECOND, [{ kind: 'accepted', fd, port: SMTP, ...ends }])).outputs
    for (const text of texts)
      all.push(...(await process.step(SECOND, [{ kind: 'data', fd, bytes: encoder.encode(text) }])).outputs)
    outputs.push(...all)
    const told = new TextDecoder().decode(
      concatOrReuse(all.flatMap((output) => (output.kind === 'send' ? [output.bytes] : []))),
    )
    return [...told.split('\r\n').slice(0, -1), ...(all.some(({ kind }) => kind === 'close') ? ['(closed)'] : [])]
  }
  return { say, outputs, ask: (path: string, method = 'GET') => ask(8025, path, { method }) }
}

describe('Mailpit', () => {
  it('takes a mail, in pieces of any size, and lists it', async () => {
    const { say, ask, outputs } = await mailbox()
    const told = await say(
      'EHLO web\r\nMAIL FR',
      'OM:<ann@example.com> SIZE=10\r\nRCPT TO:<bob@example.com>\r\nRCPT TO:<eve@example.com>\r\nDATA\r\n',
      MAIL,
      '.\r',
      '\nQUIT\r\n',
    )
    expect(told.map((line) => line.slice(0, 4))).toEqual([
      '220 ',
      '250-',
      '250-',
      '250-',
      '250-',
      '250 ',
      '250 ',
      '250 ',
      '250 ',
      '354 ',
      '250 ',
      '221 ',
      '(clo',
    ])
    expect(outputs).toContainEqual({
      kind: 'stdout',
      text: '[smtpd] received from:ann@example.com to:bob@example.com,eve@example.com subject:"Grüße an Bob"\n',
    })
    const { total, messages } = JSON.parse((await ask('/api/v1/messages')).body) as {
      total: number
      messages: { ID: string }[]
    }
    expect(total).toBe(1)
    expect(messages[0]).toMatchObject({
      From: { Name: 'Ann Lee', Address: 'ann@example.com' },
      To: [{ Address: 'bob@example.com' }],
      Bcc: [{ Address: 'eve@example.com' }],
      Subject: 'Grüße an Bob',
      Snippet: 'Hello .dot',
    })
    expect((await ask(`/api/v1/message/${messages[0]!.ID}/raw`)).body).toBe(MAIL.replace('..dot', '.dot'))
    await ask('/api/v1/messages', 'DELETE')
    expect((await ask('/api/v1/message/latest')).status).toBe(404)
  })

  it('refuses what is out of order, and logins unless it is told to take them', async () => {
    const { say } = await mailbox()
    expect(
      (
        await say(
          'MAIL FROM:<a@b.c>\r\nHELO web\r\nRCPT TO:<a@b.c>\r\nMAIL FROM:a\r\nMAIL FROM:<a@b.c>\r\nDATA\r\nAUTH PLAIN AGEAYg==\r\nhello\r\n',
        )
      ).map((line) => line.slice(0, 3)),
    ).toEqual(['220', '503', '250', '503', '501', '250', '503', '502', '500'])
    const open = await mailbox({ MP_SMTP_AUTH_ACCEPT_ANY: '1' })
    expect(
      (await open.say('EHLO web\r\nAUTH PLAIN AGEAYg==\r\nAUTH LOGIN\r\nYQ==\r\nYg==\r\nAUTH X\r\n'))
        .slice(-5)
        .map((line) => line.slice(0, 3)),
    ).toEqual(['235', '334', '334', '235', '504'])
  })

  it('refuses a mail of more than 20 MB and goes on, and ends a line that never does', async () => {
    const { say } = await mailbox()
    const envelope = 'MAIL FROM:<a@b.c>\r\nRCPT TO:<a@b.c>\r\nDATA\r\n'
    const megabyte = `${'x'.repeat(1023)}\r\n`.repeat(1024)
    const told = await say(
      'HELO web\r\n',
      envelope,
      ...Array.from({ length: 21 }, () => megabyte),
      '.\r\n',
      envelope,
      'short\r\n.\r\n',
    )
    expect(told.map((line) => line.slice(0, 3))).toEqual([
      '220',
      '250',
      '250',
      '250',
      '354',
      '552',
      '250',
      '250',
      '354',
      '250',
    ])
    expect((await say(...Array.from({ length: 21 }, () => 'x'.repeat(1024 * 1024)))).at(-1)).toBe('(closed)')
  })
})
