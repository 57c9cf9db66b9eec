import * as fc from 'fast-check'
import { UsageError } from '../../src/contract/usage-error.ts'
import { parseSchedule, readFaults } from '../../src/cli/input/run-inputs.ts'
import { readScenario } from '../../src/cli/search/scenario.ts'
import type { TimedCommand } from '../../src/contract/commands.ts'
import type { RunLink } from '../../src/contract/link.ts'
import { LINK_PATH, LinkError, readLink, writeLink } from '../../src/contract/link-encoding.ts'
import type { Schedule } from '../../src/checks/scenario/schedule.ts'
import { decodeFile } from '../../src/contract/decode-text.ts'
import { bare, double, plainWords, single, type Quote, type Reading, type TextParser } from './kit.ts'

/** The inputs of a run: faults and requests in files, a recorded run, and a link to a moment. */
function told(read: () => unknown): Reading {
  try {
    return { value: read(), complaints: [] }
  } catch (error) {
    if (error instanceof LinkError) return { value: null, complaints: [error] }
    if (!(error instanceof UsageError)) throw error
    return {
      value: null,
      complaints: error.problems.length > 0 ? error.problems : [{ message: error.message, help: error.message }],
    }
  }
}

const time = fc.integer({ min: 0, max: 1e12 })
const commands: fc.Arbitrary<TimedCommand[]> = fc.array(
  fc.record({
    t: time,
    step: fc.nat(1000),
    command: fc.oneof(
      plainWords.map((process) => ({ type: 'crash' as const, process })),
      fc.tuple(plainWords, fc.nat(10_000)).map(([id, latency]) => ({
        type: 'arm' as const,
        id,
        spec: { type: 'latency' as const, latency },
        scope: { to: 'payments' },
      })),
      fc.tuple(plainWords, fc.string({ unit: 'grapheme' })).map(([id, body]) => ({
        type: 'http' as const,
        request: {
          id,
          method: 'POST',
          url: 'http://orders:8001/',
          headers: [['a', body]] as [string, string][],
          body,
        },
      })),
    ),
  }),
  { maxLength: 4 },
)

const faults: TextParser = {
  name: '--fault',
  read: (text) => told(() => readFaults(text, 0, '--fault')),
  usual: fc
    .record({ latency: fc.nat(10_000), to: plainWords, at: fc.constantFrom('2s', '1h30m'), isList: fc.boolean() })
    .map(({ latency, to, at, isList }) => (quote: Quote) => {
      const fault = `{${quote('type')}: ${quote('latency')}, ${quote('latency')}: ${latency}, ${quote('to')}: ${quote(to)}, ${quote('at')}: ${quote(at)}}\n`
      return isList ? `[\n${fault},\n\t{"type": "down"}\n]\n` : fault
    }),
  pieces: [
    '{',
    '}',
    '[',
    ']',
    '"type"',
    '"down"',
    ': ',
    ', ',
    ':',
    '"',
    "'",
    '\n',
    '\t',
    'type',
    'crash',
    'at',
    '"2s"',
    'null',
    '1e999',
    '-1',
    '*a',
    '&a ',
    '__proto__',
  ],
  quotes: [bare!, single!, double!],
}

const recorded: TextParser = {
  name: 'recorded runs',
  read: (text) => told(() => parseSchedule(decodeFile(text), '--schedule')),
  usual: fc
    .record({ format: fc.constant('faultline-schedule/1' as const), seed: fc.nat(), until: time, commands })
    .map((run: Schedule) => () => `${JSON.stringify(run)}\n`),
  pieces: ['{', '}', '[', ']', '"', ',', ':', '"commands"', '"seed"', '1', 'null', '1e999', '\\u0000', '\n'],
  quotes: [],
}

const scenario: TextParser = {
  name: 'swarm.yaml and explore.yaml',
  read: (text) => told(() => readScenario('', 'swarm.yaml', { 'swarm.yaml': text }, ['orders', 'payments'])),
  usual: fc
    .record({ item: plainWords, recovery: fc.constantFrom('10s', '1m30s'), at: fc.constantFrom('', ' @2s') })
    .map(
      ({ item, recovery, at }) =>
        (quote: Quote) =>
          [
            'requests:',
            `- POST http://orders:8001/orders {"item": "${item}"}${at}`,
            `- ${quote('GET http://orders:8001/orders')}`,
            'invariants:',
            `- {name: ${quote(item)}, request: ${quote('GET http://payments:8001/')}, status: 200}`,
            `recovery: ${quote(recovery)}`,
            'crash: [orders]',
            '',
          ].join('\n'),
    ),
  pieces: [
    'requests:',
    'invariants:',
    '- ',
    '\n',
    '  ',
    'GET http://orders:8001/',
    ' {"a": 1}',
    ' @2s',
    'name: ',
    'body: ',
    '(',
    '[',
    ']',
    '{',
    '}',
    ', ',
    '"',
    "'",
    '*a',
    '&a ',
    'for: 1h',
    'anomalies: [skip]',
  ],
}

const link: TextParser = {
  name: 'links to a moment',
  read: (text) => told(() => readLink(text)),
  usual: fc
    .record({
      lesson: fc.constant('04-resilience/01-timeouts'),
      start: plainWords,
      edits: fc.dictionary(
        plainWords.map((name) => `orders/${name.replaceAll(/[./]/g, '_')}.py`),
        fc.option(fc.string({ unit: 'grapheme' })),
        { maxKeys: 3, noNullPrototype: true },
      ),
      seed: fc.nat(),
      commands,
      until: time,
    })
    .map((run: RunLink) => () => {
      const text = writeLink(run).slice(LINK_PATH.length)
      if (JSON.stringify(readLink(text)) !== JSON.stringify(run))
        throw new Error('a link is not read back as it was written')
      return text
    }),
  pieces: ['1.', '2.', '.', 'A', '_', '-', '%', '=', 'eJw', '/'],
  saved: [],
  quotes: [],
}

export const RUNS = [faults, recorded, scenario, link]
