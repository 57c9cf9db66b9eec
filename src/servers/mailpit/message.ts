import { isoMillisecond } from '../../lib/calendar.ts'
import type { Envelope } from './smtp.ts'

export interface Message extends Envelope {
  id: string
  /** Milliseconds since 1970. */ received: number
}

interface Address {
  Name: string
  Address: string
}

/** A message in the list of Mailpit's API. Source: https://mailpit.axllent.org/docs/api-v1/ */
export function summarizeMessage({ id, received, data, from, to, user }: Message): object {
  const [head = '', ...body] = data.split('\r\n\r\n')
  const header = (name: string): string =>
    decoded(new RegExp(`^${name}:[ \\t]*(.*(?:\\r\\n[ \\t].*)*)`, 'im').exec(head)?.[1] ?? '')
  const copies = addressesIn(header('Cc'))
  const shown = addressesIn(header('To'))
  return {
    ID: id,
    MessageID: header('Message-ID').replace(/^<|>$/g, ''),
    Read: false,
    From: addressesIn(header('From'))[0] ?? { Name: '', Address: from },
    To: shown,
    Cc: copies,
    // Whom the envelope names and the message does not.
    Bcc: to
      .filter((one) => ![...shown, ...copies].some(({ Address }) => Address === one))
      .map((Address) => ({ Name: '', Address })),
    ReplyTo: addressesIn(header('Reply-To')),
    Subject: header('Subject'),
    Created: isoMillisecond(received),
    Username: user,
    Tags: [],
    Size: data.length,
    Attachments: (data.match(/^Content-Disposition:\s*attachment/gim) ?? []).length,
    Snippet: body.join(' ').replace(/\s+/g, ' ').trim().slice(0, 250),
  }
}

export const readSubject = (message: Message): string => (summarizeMessage(message) as { Subject: string }).Subject

const addressesIn = (text: string): Address[] =>
  [...text.matchAll(/(?:"([^"]*)"|([^<>,"]*))\s*<([^<>\s]+)>|([^\s,<>"]+@[^\s,<>"]+)/g)].map(
    ([, quoted, plain, inside, alone]) => ({ Name: (quoted ?? plain ?? '').trim(), Address: inside ?? alone ?? '' }),
  )

/** A header's text: folded lines are joined, and `=?utf-8?q?...?=` is decoded (RFC 2047). */
function decoded(text: string): string {
  return text
    .replace(/\r\n[ \t]+/g, ' ')
    .replace(/\?=\s+=\?/g, '?==?')
    .replace(/=\?([\w-]+)\?([bq])\?([^?]*)\?=/gi, (all, charset: string, way: string, inside: string) => {
      try {
        const characters = /b/i.test(way)
          ? atob(inside)
          : inside
              .replaceAll('_', ' ')
              .replace(/=([0-9a-f]{2})/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
        return new TextDecoder(charset).decode(Uint8Array.from(characters, (c) => c.charCodeAt(0)))
      } catch {
        return all
      }
    })
    .trim()
}
