/** What a client asks of a server in one write. */
export type Question =
  /** A step of opening the connection, such as signing in. */
  | { kind: 'setup' }
  /** `text`: '' if the bytes do not tell. `hasEnd`: the response will have a last part that says so. */
  | { kind: 'statement'; text: string; hasEnd: boolean }
  /** The server will not respond. */
  | { kind: 'notice' }

/** What a part of a response tells by itself. `isLast`: nothing more will follow. */
export interface Reply {
  isLast: boolean
  error?: string
  isNil?: true
}

/** Reads as much of a protocol as a trace needs. It only listens, and accepts any bytes. */
export interface StatementReader {
  /** `prepared`: the texts of the connection's prepared statements by name, which the reader keeps up to date. */
  question(bytes: Uint8Array, prepared: Map<string, string>): Question
  reply(bytes: Uint8Array): Reply
}
