import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { findDownServices } from '../../../src/course/review/lab-state.ts'

/** Each line is a process, a kind of event and perhaps a text. */
const log = (...lines: string[]): LabEvent[] =>
  lines.map((line) => {
    const [process, kind, ...words] = line.split(' ')
    return { process, kind: kind === 'stderr' ? kind : `process.${kind}`, text: words.join(' ') } as LabEvent
  })
const CRASHED = ['orders start', 'orders ready', 'orders stderr ValueError: an old one', 'orders exit']

it.each<[string, string[], string | null]>([
  ['a crash', CRASHED, ''],
  ['a failed start', [...CRASHED, 'orders start', 'orders stderr a.KafkaError: no', 'orders exit'], 'a.KafkaError: no'],
  ['a start that hangs', [...CRASHED, 'orders start'], ''],
  ['a restart', [...CRASHED, 'orders start', 'orders ready'], null],
  ['the loss of one replica', ['orders-1 ready', 'orders-2 ready', 'orders-1 exit'], null],
  ['the end of a job', ['orders start', 'orders exit'], null],
])('[RV8] whether a service is down after %s', (_, lines, error) => {
  expect(findDownServices(log(...lines))).toEqual(error === null ? [] : [{ service: 'orders', error }])
})
