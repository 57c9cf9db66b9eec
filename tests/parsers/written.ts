import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { interpolate } from '../../src/lab/compose/interpolate.ts'
import { readHeader, readRecords, writeBatch, type Record } from '../../src/servers/brokers/kafka/log/batch.ts'
import type { Api } from '../../src/servers/brokers/kafka/wire/api.ts'
import { API_BY_KEY } from '../../src/servers/brokers/kafka/wire/apis.ts'
import { Malformed, Reader } from '../../src/servers/brokers/kafka/wire/reader.ts'
import { Writer } from '../../src/servers/brokers/kafka/wire/writer.ts'
import { encodeHeaderBlock, parseHeaderBlock } from '../../src/servers/brokers/nats/wire/headers.ts'
import { encodeTlsFrame, countMissingBytes, readFrame } from '../../src/kernel/net/tls-frames.ts'
import { inTime, type Effort } from './kit.ts'

/** Everything that the project writes must be read back unchanged. */
const bytes = fc.uint8Array({ maxLength: 20 }).map((all) => Uint8Array.from(all))
const words = fc.string({ maxLength: 12, unit: 'grapheme' })
const line = fc.string({ maxLength: 12, unit: fc.constantFrom(...'ab1é:;, "$') }).map((text) => text.trim())

const record: fc.Arbitrary<Omit<Record, 'delta'>> = fc.record({
  timestamp: fc.integer({ min: 0, max: 2 ** 41 }),
  key: fc.option(bytes),
  value: fc.option(bytes),
  headers: fc.array(fc.tuple(words, fc.option(bytes)), { maxLength: 3 }),
})

/** Parses bytes as a request; null if they are not one. */
function requestIn(api: Api<unknown, unknown>, version: number, given: Uint8Array): unknown {
  try {
    return api.request.read(new Reader(given), { version, flexible: version >= api.flexible, nullable: false })
  } catch (error) {
    if (error instanceof Malformed) return null
    throw error
  }
}

export function describeWritten({ cases, seeds }: Effort): void {
  describe('what is written is read back the same', () => {
    it.each(seeds)('[B1] requests of Kafka, in each version (seed %i)', { timeout: 600_000 }, async (seed) => {
      // Mostly zeros and small lengths, because other bytes hardly ever form a valid request.
      const given = fc
        .array(fc.oneof({ weight: 6, arbitrary: fc.nat(2) }, fc.nat(255)), { minLength: 60, maxLength: 120 })
        .map((all) => Uint8Array.from(all))
      await fc.assert(
        fc.property(fc.constantFrom(...API_BY_KEY.values()), fc.nat(), given, (api, nth, some) => {
          const version = api.min + (nth % (api.max - api.min + 1))
          const request = inTime(() => requestIn(api, version, some))
          if (request === null) return
          const again = (one: unknown): unknown => {
            const writer = new Writer()
            api.request.write(writer, one, { version, flexible: version >= api.flexible, nullable: false })
            return requestIn(api, version, writer.done())
          }
          // An invalid null is read as an empty value, and written as one.
          const plain = again(request)
          expect(plain).not.toBeNull()
          expect(again(plain)).toEqual(plain)
        }),
        { numRuns: 10 * cases, seed },
      )
    })

    it.each(seeds)(
      '[B1] record batches, headers of NATS, frames of TLS, texts with dollar signs (seed %i)',
      async (seed) => {
        const check = <T>(
          arbitrary: fc.Arbitrary<T>,
          again: (value: T) => unknown,
          expected: (value: T) => unknown = (value) => value,
        ): Promise<void> =>
          fc.assert(
            fc.property(arbitrary, (value) => void expect(again(value)).toEqual(expected(value))),
            { numRuns: cases, seed },
          )

        await check(
          fc.array(record, { minLength: 1, maxLength: 5 }).map((all) => all.map((one, delta) => ({ ...one, delta }))),
          (records) => {
            const batch = writeBatch({ records })
            return readRecords(batch, readHeader(batch))
          },
        )
        await check(
          fc.array(
            fc.tuple(
              words.map((name) => `x${name.replaceAll(/[:\r\n]/g, '')}`),
              line,
            ),
            { maxLength: 4 },
          ),
          (pairs) => parseHeaderBlock(encodeHeaderBlock(pairs)),
        )
        await check(
          fc.record({ sni: words, alpn: fc.array(words, { maxLength: 3 }) }),
          ({ sni, alpn }) => {
            const frame = encodeTlsFrame({ type: 'client_hello', sni, alpn, versions: [0x0304] })
            return countMissingBytes(frame) === 0 ? readFrame(frame) : null
          },
          ({ sni, alpn }) => ({ type: 'client_hello', sni, alpn, versions: [0x0304] }),
        )
        await check(words, (text) => interpolate(text.replaceAll('$', '$$$$'), () => undefined).text)
      },
    )
  })
}
