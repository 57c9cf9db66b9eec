import { formatThousands, SERVER_LIMITS } from '../../contract/limits.ts'
import { toHex } from '../../lib/bytes.ts'
import { explainOnce, type Explained } from '../explain-once.ts'
import {
  openRequests,
  renderInfoPage,
  serve,
  type Requests,
  type ServedRequest,
  type ServedResponse,
} from '../http/serve.ts'
import type { ServerIo, SimulatedServer } from '../server.ts'
import { readSubject, summarizeMessage, type Message } from './message.ts'
import { handleSmtpInput, encodeLine, newSession, type Rules, type Session } from './smtp.ts'

interface State extends Explained {
  rules: Rules
  sessions: Map<number, Session>
  requests: Requests
  messages: Message[]
}

const SMTP_PORT = 1025
const API_PORT = 8025
const TOO_LARGE = `Mailpit keeps ${formatThousands(SERVER_LIMITS.mailCharacters)} characters of mail in a lab, so the oldest emails are now being dropped. Send smaller attachments.`

/** Mailpit: takes every mail that services send, delivers none, and lists them in its API. */
export const mailpit: SimulatedServer<State> = {
  start(io, { env, name }) {
    io.listen(SMTP_PORT)
    io.listen(API_PORT)
    return {
      rules: { host: name, takesLogins: /^(1|true|yes|on)$/i.test(env['MP_SMTP_AUTH_ACCEPT_ANY'] ?? '') },
      sessions: new Map(),
      requests: new Map(),
      messages: [],
    }
  },
  opened(io, { sessions, requests, rules }, fd, port) {
    if (port === API_PORT) return openRequests(requests, fd)
    sessions.set(fd, newSession())
    io.send(fd, encodeLine(`220 ${rules.host} Mailpit ESMTP Service ready`))
  },
  data(io, state, fd, bytes) {
    const session = state.sessions.get(fd)
    if (!session) {
      serve(io, state.requests, fd, bytes, (request) => answer(state, request))
      return
    }
    for (const { text, message, ends } of handleSmtpInput(session, bytes, state.rules)) {
      const id = message && toHex(io.random(11))
      if (message) {
        const kept = { ...message, id: id!, received: io.wall }
        keep(io, state, kept)
        io.log(
          `[smtpd] received from:${message.from} to:${message.to.join(',')} subject:${JSON.stringify(readSubject(kept))}`,
        )
      }
      io.send(fd, encodeLine(id === undefined ? text : `${text} ${id}`))
      if (ends) {
        state.sessions.delete(fd)
        io.close(fd)
      }
    }
  },
  closed(_io, { sessions, requests }, fd) {
    sessions.delete(fd)
    requests.delete(fd)
  },
  timer: () => {},
  disk: () => null,
}

/** Keeps the newest emails, as the image does. */
function keep(io: ServerIo, state: State, message: Message): void {
  const newest = [message, ...state.messages].slice(0, SERVER_LIMITS.mails)
  let characters = 0
  state.messages = newest.filter(({ data }) => (characters += data.length) <= SERVER_LIMITS.mailCharacters)
  if (state.messages.length < newest.length) explainOnce(io, state, 'limit', TOO_LARGE)
}

const PAGE = renderInfoPage(
  'Mailpit',
  'A lab has no pages of Mailpit. Its log has a line for each mail, and programs find the mails at /api/v1/messages.',
)
const json = (body: unknown): ServedResponse => ({ status: 200, type: 'application/json', body: JSON.stringify(body) })
const text = (status: number, body: string): ServedResponse => ({ status, type: 'text/plain; charset=utf-8', body })

function answer(state: State, { method, path, query }: ServedRequest): ServedResponse {
  if (path === '/livez' || path === '/readyz') return text(200, 'ok')
  if (path === '/api/v1/messages' && method === 'DELETE') {
    state.messages = []
    return text(200, 'ok')
  }
  if (path === '/api/v1/messages') {
    const start = Math.max(0, Number(query.get('start')) || 0)
    const found = state.messages.slice(start, start + (Number(query.get('limit')) || 50)).map(summarizeMessage)
    const total = state.messages.length
    return json({
      total,
      unread: total,
      count: found.length,
      messages_count: total,
      messages_unread: total,
      start,
      tags: [],
      messages: found,
    })
  }
  const [, id, part] = /^\/api\/v1\/message\/([^/]+)(\/raw)?$/.exec(path) ?? []
  const message = state.messages.find((one) => one.id === id || id === 'latest')
  if (id !== undefined && message === undefined) return text(404, 'Error: message not found')
  if (message) return part === undefined ? json(summarizeMessage(message)) : text(200, message.data)
  return path.startsWith('/api/')
    ? text(404, 'A lab has /api/v1/messages, /api/v1/message/ID and /api/v1/message/ID/raw only.')
    : PAGE
}
