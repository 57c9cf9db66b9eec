import { STATEMENT_LENGTH, type DatabaseFact } from '../../contract/database-events.ts'
import { parseErrorFields, Frames, type FramesState } from './frames.ts'

/** A statement whose result has not arrived yet; null: the end of a batch (Sync). */
interface Asked {
  text: string
  at: number
  isSimple: boolean
  rows: number | null
  error?: { error: string; code: string }
}

/** A conversation as plain data. */
export interface ConversationState {
  session: number
  client: string
  fromClient: FramesState
  fromServer: FramesState
  statements: Map<string, string>
  portals: Map<string, string>
  asked: (Asked | null)[]
  settings: Record<string, string>
  isConnected: boolean
  last: { error: string; code: string } | null
  parsed: string
}

const decoder = new TextDecoder()
/** The texts that a message begins with; each ends with a zero. */
function textsOf(body: Uint8Array, count: number): string[] {
  const found: string[] = []
  for (let at = 0; found.length < count;) {
    const end = body.indexOf(0, at)
    found.push(decoder.decode(body.subarray(at, end < 0 ? body.length : end)))
    if (end < 0) break
    at = end + 1
  }
  return found
}

/**
 * What a client and its session say to each other, as events: statements with their times and results. It only listens
 * (postgresql.org/docs/current/protocol-flow.html).
 */
export class Conversation {
  readonly #session: number
  readonly #client: string
  readonly #tell: (fact: DatabaseFact) => void
  #fromClient = new Frames()
  #fromServer = new Frames(true)
  #statements = new Map<string, string>()
  #portals = new Map<string, string>()
  #asked: (Asked | null)[] = []
  #settings: Record<string, string> = {}
  #isConnected = false
  #last: { error: string; code: string } | null = null
  #parsed = ''

  constructor(session: number, client: string, tell: (fact: DatabaseFact) => void) {
    this.#session = session
    this.#client = client
    this.#tell = tell
  }

  get state(): ConversationState {
    return structuredClone({
      session: this.#session,
      client: this.#client,
      fromClient: this.#fromClient.state,
      fromServer: this.#fromServer.state,
      statements: this.#statements,
      portals: this.#portals,
      asked: this.#asked,
      settings: this.#settings,
      isConnected: this.#isConnected,
      last: this.#last,
      parsed: this.#parsed,
    })
  }

  static from(saved: ConversationState, tell: (fact: DatabaseFact) => void): Conversation {
    const state = structuredClone(saved)
    const made = new Conversation(state.session, state.client, tell)
    made.#fromClient = Frames.from(state.fromClient)
    made.#fromServer = Frames.from(state.fromServer)
    made.#statements = state.statements
    made.#portals = state.portals
    made.#asked = state.asked
    made.#settings = state.settings
    made.#isConnected = state.isConnected
    made.#last = state.last
    made.#parsed = state.parsed
    return made
  }

  /** The statement that is being handled now. */
  get current(): string {
    return this.#asked.find((one) => one !== null)?.text ?? ''
  }

  sent(bytes: Uint8Array, now: number): void {
    for (const message of this.#fromClient.take(bytes)) {
      const body = message.subarray(5),
        ask = (text: string, isSimple: boolean): void => {
          this.#asked.push({ text, at: now, isSimple, rows: null })
        }
      switch (String.fromCharCode(message[0]!)) {
        case '\0': {
          const words = decoder.decode(message.subarray(8)).split('\0')
          for (let i = 0; i + 1 < words.length; i += 2) if (words[i]) this.#settings[words[i]!] = words[i + 1]!
          break
        }
        case 'Q':
          ask(textsOf(body, 1)[0]!, true)
          break
        case 'P': {
          const [name, text] = textsOf(body, 2)
          this.#statements.set(name!, (this.#parsed = text ?? ''))
          break
        }
        case 'B': {
          const [portal, name] = textsOf(body, 2)
          this.#portals.set(portal!, this.#statements.get(name ?? '') ?? '')
          break
        }
        case 'E':
          ask(this.#portals.get(textsOf(body, 1)[0]!) ?? '', false)
          break
        case 'S':
          this.#asked.push(null)
      }
    }
  }

  received(bytes: Uint8Array, now: number): void {
    // A refusal of encryption is a single letter.
    if (!this.#isConnected && bytes.length === 1) return
    for (const message of this.#fromServer.take(bytes)) {
      const body = message.subarray(5),
        first = this.#asked[0]
      switch (String.fromCharCode(message[0]!)) {
        case 'C':
        case 'I':
        case 's':
          if (!first) break
          first.rows = Number(/ (\d+)\0?$/.exec(decoder.decode(body))?.[1] ?? Number.NaN)
          if (!first.isSimple) this.#finish(now)
          break
        case 'E':
          this.#failed(parseErrorFields(body), now)
          break
        case 'Z':
          if (!this.#isConnected) this.#connected()
          else if (first === null) this.#asked.shift()
          else if (first) this.#finish(now)
      }
    }
  }

  over(): void {
    if (this.#isConnected || this.#last)
      this.#tell({ kind: 'db.disconnect', session: this.#session, client: this.#client, ...this.#last })
  }

  #connected(): void {
    const { user = '', database = user, application_name: application = '' } = this.#settings
    this.#isConnected = true
    this.#tell({ kind: 'db.connect', session: this.#session, client: this.#client, user, database, application })
  }

  #failed({ S: severity, M: error = '', C: code = '' }: Record<string, string>, now: number): void {
    if (severity === 'FATAL' || severity === 'PANIC') {
      this.#last = { error, code }
      return
    }
    // An error in preparing a statement, which then nobody runs.
    if (!this.#asked[0]) this.#asked.unshift({ text: this.#parsed, at: now, isSimple: false, rows: null })
    const first = this.#asked[0]!
    first.error = { error, code }
    if (first.isSimple) return
    this.#finish(now)
    // The server passes over the rest of the batch.
    while (this.#asked[0]) this.#asked.shift()
  }

  #finish(now: number): void {
    const { text, at, rows, error } = this.#asked.shift()!
    this.#tell({
      kind: 'db.statement',
      session: this.#session,
      client: this.#client,
      database: this.#settings['database'] ?? this.#settings['user'] ?? '',
      text: text.length > STATEMENT_LENGTH ? `${text.slice(0, STATEMENT_LENGTH)}\u2026` : text,
      durationMs: Math.round((now - at) * 1000) / 1000,
      rows: error || Number.isNaN(rows) ? null : rows,
      ...error,
    })
  }
}
