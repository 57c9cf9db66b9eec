import { schedule, type Kernel } from '../kernel.ts'
import type { Conn } from './connection-state.ts'
import { issueCertificate } from './public-ca.ts'
import { send } from './tcp-transmission.ts'
import { TLS_1_2, TLS_1_3, encodeTlsAlert, encodeTlsFrame, type Hello } from './tls-frames.ts'

/**
 * The outside world's side of a TLS handshake (SPEC N3, N5). Each host shows a certificate for its own name on every
 * port but 80, signed by the CA that a lab's machines trust.
 */
const DAY = 86_400_000
const PROTOCOL_VERSION = 70

export function answerHello(k: Kernel, conn: Conn, hello: Extract<Hello, { type: 'client_hello' }>): void {
  const [, far] = conn.ends
  if (far.port === 80) {
    const body = 'HTTP/1.1 400 Bad Request\r\ncontent-length: 0\r\nconnection: close\r\n\r\n'
    end(k, conn, new TextEncoder().encode(body))
  } else if (hello.versions.length === 0) end(k, conn, encodeTlsAlert(PROTOCOL_VERSION))
  else {
    // Valid for ninety days around the run's beginning, like certificates from public CAs.
    const day = Math.floor(k.request.epoch / DAY) * DAY
    const chain = [issueCertificate({ host: far.name, from: day - 30 * DAY, to: day + 60 * DAY })]
    send(
      k,
      conn,
      1,
      encodeTlsFrame({
        type: 'server_hello',
        version: hello.versions.includes(TLS_1_3) ? TLS_1_3 : TLS_1_2,
        alpn: hello.alpn.includes('http/1.1') ? 'http/1.1' : null,
        chain: chain.map(base64),
        request_certificate: false,
      }),
    )
  }
}

/** Ends the handshake after the client has accepted it. From now on it may be answered. */
export function finishHandshake(k: Kernel, conn: Conn): void {
  send(k, conn, 1, encodeTlsFrame({ type: 'ticket' }))
  conn.tls.answerable = true
}

function end(k: Kernel, conn: Conn, last: Uint8Array): void {
  send(k, conn, 1, last)
  schedule(k, k.state.now, { kind: 'outside.close', conn: conn.id })
}

const base64 = (bytes: Uint8Array): string => btoa(String.fromCharCode(...bytes))
