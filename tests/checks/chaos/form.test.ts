import { describe, expect, it } from 'vitest'
import { readForm } from '../../../src/checks/chaos/form/read.ts'
import { applyExperimentChange, NEW_EXPERIMENT } from '../../../src/checks/chaos/form/write.ts'
import { readExperiment } from '../../../src/checks/chaos/read.ts'
import type { ExperimentChange, ExperimentForm, ExperimentStep } from '../../../src/contract/chaos-experiment.ts'
import { parseYaml, plainValue } from '../../../src/lab/yaml/parse.ts'

const FILE = `# Written by hand.
title: Orders survives slow payments
description: >-
  A slow payment must not
  make an order slow.
tags:   [shop]   # as typed

steady-state-hypothesis:
  title: Orders answers in time
  probes:
    - type: probe
      name: orders-answers
      tolerance: 200 # not 201
      provider: {type: http, url: "http://orders:8001/orders/1", timeout: 3, headers: {Accept: application/json}}
method:
  - type: action
    name: slow-payments
    background: true
    provider:
      type: python
      module: faultline.actions
      func: arm_fault
      arguments: {id: slow, type: latency, latency: 2000, from: orders, to: payments}
    pauses: {after: 10}
  - ref: orders-answers
rollbacks: []
`

const form = (text: string): ExperimentForm => readForm(plainValue(parseYaml(text)))
const edit = (text: string, ...changes: ExperimentChange[]): string =>
  changes.reduce((now, change) => applyExperimentChange(now, 'experiments/slow.yaml', change), text)
/** Returns the lines that a change has removed and added. */
function difference(before: string, after: string): string[] {
  const [old, now] = [before.split('\n'), after.split('\n')]
  return [
    ...old.filter((line) => !now.includes(line)).map((line) => `- ${line.trim()}`),
    ...now.filter((line) => !old.includes(line)).map((line) => `+ ${line.trim()}`),
  ]
}

describe('[X5] the form of an experiment', () => {
  it('shows what it knows of a file, and names the rest', () => {
    expect(form(FILE)).toEqual({
      title: 'Orders survives slow payments',
      description: 'A slow payment must not make an order slow.',
      hypothesis: 'Orders answers in time',
      alwaysRollsBack: false,
      probes: [
        {
          name: 'orders-answers',
          pause: 0,
          kind: 'probe',
          method: 'GET',
          url: 'http://orders:8001/orders/1',
          within: 3,
          expects: { is: 'status', status: 200 },
        },
      ],
      method: [
        {
          name: 'slow-payments',
          pause: 10,
          kind: 'fault',
          id: 'slow',
          spec: { type: 'latency', latency: 2000 },
          scope: { from: 'orders', to: 'payments' },
        },
        { name: 'orders-answers', pause: 0, kind: 'other', says: 'a repeat of the activity with this name' },
      ],
      rollbacks: [],
    })
    expect(form('title: [1]\nmethod: 3\nrollbacks:\n')).toMatchObject({ title: '[1]', method: [], rollbacks: [] })
  })

  it('writes only what was changed', () => {
    const { probes, method } = form(FILE)
    const [probe, fault] = [probes[0]!, method[0]!]
    if (probe.kind !== 'probe' || fault.kind !== 'fault') throw new Error('other kinds')
    const change = (list: 'probes' | 'method', step: ExperimentStep) =>
      difference(FILE, edit(FILE, { list, at: 0, step }))

    expect(change('probes', probe)).toEqual([])
    expect(change('probes', { ...probe, expects: { is: 'status', status: 201 } })).toEqual([
      '- tolerance: 200 # not 201',
      '+ tolerance: 201 # not 201',
    ])
    expect(change('probes', { ...probe, within: 1 })).toEqual([
      '- provider: {type: http, url: "http://orders:8001/orders/1", timeout: 3, headers: {Accept: application/json}}',
      '+ provider: {type: http, url: "http://orders:8001/orders/1", timeout: 1, headers: {Accept: application/json}}',
    ])
    expect(change('method', { ...fault, pause: 0, scope: { from: 'client', to: 'payments' } })).toEqual([
      '- arguments: {id: slow, type: latency, latency: 2000, from: orders, to: payments}',
      '- pauses: {after: 10}',
      '+ arguments: {id: slow, type: latency, latency: 2000, from: client, to: payments}',
    ])
    expect(difference(FILE, edit(FILE, { set: { description: 'Short.' } }))).toEqual([
      '- A slow payment must not',
      '- make an order slow.',
      '+ Short.',
    ])
    // Changing the kind of activity also changes its arguments.
    const crashed = edit(FILE, {
      list: 'method',
      at: 0,
      step: { name: 'slow-payments', pause: 10, kind: 'crash', service: 'payments' },
    })
    expect(form(crashed).method[0]).toEqual({ name: 'slow-payments', pause: 10, kind: 'crash', service: 'payments' })
    expect(crashed).toContain('background: true')
    expect(crashed).not.toContain('latency')
  })

  it('adds, moves and leaves out', () => {
    const clear: ExperimentStep = { name: 'fast-again', pause: 0, kind: 'clear', id: 'slow' }
    const added = edit(FILE, { list: 'rollbacks', at: 0, step: clear })
    expect(difference(FILE, added)).toEqual([
      '- rollbacks: []',
      '+ rollbacks:',
      '+ name: fast-again',
      '+ func: clear_fault',
      '+ arguments:',
      '+ id: slow',
    ])
    expect(form(added).rollbacks).toEqual([clear])
    expect(form(edit(FILE, { list: 'method', from: 1, to: 0 })).method.map(({ name }) => name)).toEqual([
      'orders-answers',
      'slow-payments',
    ])
    expect(edit(added, { list: 'rollbacks', at: 0, step: null })).toBe(FILE)
    expect(difference(FILE, edit(FILE, { set: { title: 'Orders: in time', alwaysRollsBack: true } }))).toEqual([
      '- title: Orders survives slow payments',
      '+ title: "Orders: in time"',
      '+ runtime:',
      '+ rollbacks:',
      '+ strategy: always',
    ])
  })

  it('writes files that can be run, of each kind of activity, in YAML and in JSON', () => {
    const steps: ExperimentStep[] = [
      {
        name: 'a',
        pause: 0,
        kind: 'fault',
        id: 'f',
        spec: { type: 'http_abort', httpStatus: 503, percentage: 50 },
        scope: { to: 'orders', duration: 3000 },
      },
      { name: 'b', pause: 1.5, kind: 'restart', service: 'orders' },
      { name: 'c', pause: 0, kind: 'requests', method: 'POST', url: 'http://orders:8001/orders', times: 5, every: 0.5 },
      { name: 'd', pause: 0, kind: 'wait', seconds: 2 },
    ]
    const probes: ExperimentStep[] = [
      {
        name: 'p',
        pause: 0,
        kind: 'probe',
        method: 'GET',
        url: 'http://orders:8001/',
        within: 1,
        expects: { is: 'json', path: '$.payment', value: 'paid' },
      },
      {
        name: 'q',
        pause: 0,
        kind: 'probe',
        method: 'GET',
        url: 'http://orders:8001/',
        within: null,
        expects: { is: 'text', pattern: 'ok|fine' },
      },
    ]
    const changes = [
      ...steps.map((step, at) => ({ list: 'method', at, step }) as const),
      ...probes.map((step, at) => ({ list: 'probes', at, step }) as const),
    ]
    const asJson = JSON.stringify(plainValue(parseYaml(NEW_EXPERIMENT)), null, 4)
    for (const [file, begin] of [
      ['e.yaml', NEW_EXPERIMENT],
      ['e.json', asJson],
    ] as const) {
      const text = changes.reduce((now, change) => applyExperimentChange(now, file, change), begin)
      expect(readExperiment(text, file, ['orders']).problems).toEqual([])
      expect(form(text)).toMatchObject({ method: steps, probes, alwaysRollsBack: true })
      if (file === 'e.json') expect(JSON.stringify(JSON.parse(text), null, 4)).toBe(text.trimEnd())
    }
  })
})
