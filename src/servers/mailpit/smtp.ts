import { encodeUtf8, decodeUtf8 } from '../payload.ts'

/** A message as it was sent: its envelope, and its text with one character for each byte. */
export interface Envelope {
  from: string
  to: string[]
  data: string
  user: string
}

/** What one client has said so far. `waitsFor`: what its next lines are, if not commands. */
export interface Session {
  rest: string
  helo: string
  from: string | null
  to: string[]
  user: string
  waitsFor: 'message' | 'PLAIN' | 'LOGIN' | 'password' | null
  lines: string[]
  /** Of the message so far. */ length: number
}

export const newSession = (): Session => ({
  rest: '',
  helo: '',
  from: null,
  to: [],
  user: '',
  waitsFor: null,
  lines: [],
  length: 0,
})

/** `takesLogins`: any name and password are right. */
export interface Rules {
  host: string
  takesLogins: boolean
}

/**
 * `message`: one is complete, and gets an id from the caller. `ends`: the server closes the connection after this
 * reply.
 */
export interface Reply {
  text: string
  message?: Envelope
  ends?: true
}

/** Longer messages are none that people send. */
const MAX_MESSAGE_LENGTH = 20 * 1024 * 1024
const PATH = /^(?:FROM|TO):\s*<([^>]*)>/i
const SYNTAX = '501 5.5.4 Syntax error in parameters or arguments'

/**
 * Replies to each line that these bytes complete, as Mailpit does. Source:
 * https://github.com/axllent/mailpit/tree/develop/internal/smtpd
 */
export function* handleSmtpInput(session: Session, bytes: Uint8Array, rules: Rules): Generator<Reply> {
  const lines = (session.rest + latin(bytes)).split('\n')
  session.rest = lines.pop()!
  for (const line of lines) {
    const reply =
      session.waitsFor === 'message'
        ? readMessage(session, line.replace(/\r$/, ''))
        : replyTo(session, line.trim(), rules)
    if (reply !== null) yield reply
    if (reply?.ends) return
  }
  if (session.rest.length > MAX_MESSAGE_LENGTH)
    yield { text: '500 5.5.2 Syntax error, command unrecognized', ends: true }
}

/** One character for each byte, so that a message of any encoding stays as it is. */
const latin = (bytes: Uint8Array): string =>
  Array.from({ length: Math.ceil(bytes.length / 4096) }, (_, i) =>
    String.fromCharCode(...bytes.subarray(i * 4096, (i + 1) * 4096)),
  ).join('')

function readMessage(session: Session, line: string): Reply | null {
  if (line !== '.') {
    const text = line.replace(/^\./, '')
    session.length += text.length + 2
    // The client hears of it at the end. Until then, nobody has to remember the rest.
    if (session.length <= MAX_MESSAGE_LENGTH) session.lines.push(text)
    return null
  }
  const isTooLong = session.length > MAX_MESSAGE_LENGTH
  const message = { from: session.from!, to: session.to, data: `${session.lines.join('\r\n')}\r\n`, user: session.user }
  begin(session)
  return isTooLong
    ? { text: '552 5.3.4 Requested mail action aborted: exceeded storage allocation' }
    : { text: '250 2.0.0 Ok: queued as', message }
}

/** Forgets an unfinished message. */
const begin = (session: Session): void => {
  Object.assign(session, { from: null, to: [], waitsFor: null, lines: [], length: 0 })
}

function replyTo(session: Session, line: string, { host, takesLogins }: Rules): Reply {
  if (session.waitsFor !== null) return logIn(session, line)
  const [, verb = '', rest = ''] = /^(\S*)\s*(.*)$/.exec(line)!
  switch (verb.toUpperCase()) {
    case 'HELO':
    case 'EHLO': {
      begin(session)
      session.helo = rest
      const greeting = `${host} greets ${rest}`
      const more = [...(takesLogins ? ['AUTH LOGIN PLAIN'] : []), 'ENHANCEDSTATUSCODES', '8BITMIME']
      return {
        text: /^h/i.test(verb)
          ? `250 ${greeting}`
          : [greeting, 'SIZE 0', ...more].map((one) => `250-${one}\r\n`).join('') + '250 SMTPUTF8',
      }
    }
    case 'MAIL': {
      if (session.helo === '') return { text: '503 5.5.1 Bad sequence of commands (HELO/EHLO required before MAIL)' }
      const from = PATH.exec(rest)?.[1]
      if (from === undefined) return { text: `${SYNTAX} (invalid FROM parameter)` }
      begin(session)
      session.from = from
      return { text: '250 2.1.0 Ok' }
    }
    case 'RCPT': {
      if (session.from === null) return { text: '503 5.5.1 Bad sequence of commands (MAIL required before RCPT)' }
      const to = PATH.exec(rest)?.[1]
      if (!to) return { text: `${SYNTAX} (invalid TO parameter)` }
      if (session.to.length >= 100) return { text: '452 4.5.3 Too many recipients' }
      session.to.push(to)
      return { text: '250 2.1.5 Ok' }
    }
    case 'DATA':
      if (session.to.length === 0)
        return { text: '503 5.5.1 Bad sequence of commands (MAIL & RCPT required before DATA)' }
      session.waitsFor = 'message'
      return { text: '354 Start mail input; end with <CR><LF>.<CR><LF>' }
    case 'AUTH': {
      const [, way = '', given = ''] = /^(\S*)\s*(.*)$/.exec(rest)!
      if (!takesLogins) return { text: '502 5.5.1 Command not implemented' }
      if (!/^(PLAIN|LOGIN)$/i.test(way)) return { text: '504 5.5.4 Unrecognized authentication type' }
      session.waitsFor = way.toUpperCase() as 'PLAIN' | 'LOGIN'
      return given !== '' ? logIn(session, given) : { text: session.waitsFor === 'PLAIN' ? '334 ' : '334 VXNlcm5hbWU6' }
    }
    case 'RSET':
      begin(session)
      return { text: '250 2.0.0 Ok' }
    case 'NOOP':
      return { text: '250 2.0.0 Ok' }
    case 'QUIT':
      return { text: `221 2.0.0 ${host} Mailpit ESMTP Service closing transmission channel`, ends: true }
    case 'HELP':
    case 'VRFY':
    case 'EXPN':
    case 'STARTTLS':
      return { text: '502 5.5.1 Command not implemented' }
    default:
      return { text: '500 5.5.2 Syntax error, command unrecognized' }
  }
}

function logIn(session: Session, line: string): Reply {
  const step = session.waitsFor
  session.waitsFor = null
  let given: string
  try {
    given = decodeUtf8(Uint8Array.from(atob(line), (c) => c.charCodeAt(0)))
  } catch {
    return { text: '501 5.5.2 Syntax error (unable to decode)' }
  }
  if (step === 'LOGIN') {
    session.user = given
    session.waitsFor = 'password'
    return { text: '334 UGFzc3dvcmQ6' }
  }
  if (step === 'PLAIN') session.user = given.split('\0')[1] ?? ''
  return { text: '235 2.7.0 Authentication successful' }
}

export const encodeLine = (text: string): Uint8Array => encodeUtf8(`${text}\r\n`)
