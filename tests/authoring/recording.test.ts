import { describe, expect, it } from 'vitest'
import { exampleDraft } from '../../src/authoring/editing/new-drafts.ts'
import { extractActs, type Act } from '../../src/checks/generate/acts.ts'
import { withExercise, withLinks } from '../../src/authoring/recording/insert-recording.ts'
import type { LabEvent } from '../../src/contract/events.ts'
import { getFileText } from '../../src/contract/files.ts'
import { ACTS, sent } from '../checks/generate/acts.ts'
import { read } from './drafts.ts'

it('[AU8] reads the acts from a log: a burst is one, and an edit none', () => {
  const request = (id: string) => ({ kind: 'command', t: 5, command: { type: 'http', request: { id } } })
  const events = [
    request('a'),
    request('a+1'),
    { kind: 'command', t: 6, command: { type: 'restart', process: 'orders', files: {} } },
    { kind: 'command', t: 6, command: { type: 'crash', process: 'orders' } },
    { kind: 'http.response', t: 7, request: 'a', status: 200, body: { text: 'ok' } },
    { kind: 'client.failed', t: 9, request: 'a+1' },
  ] as LabEvent[]
  expect(extractActs(events)).toMatchObject([
    {
      times: 2,
      outcomes: [
        { status: 200, body: 'ok', elapsed: 2 },
        { status: 0, elapsed: 4 },
      ],
    },
    { type: 'crash' },
  ])
})

describe('[AU8] in the text', async () => {
  const draft = exampleDraft('Hello')
  const text = {
    ...(await read(draft)).lesson,
    source: getFileText(draft, 'lesson.md')!,
    faultName: () => 'Slow [orders]',
  }
  const readWith = (source: string) => read({ ...draft, 'lesson.md': source })

  it('acts become an exercise that the lesson can tick off', async () => {
    const crash: Act = { seq: 0, at: 0, type: 'crash', process: 'orders' }
    const { problems, lesson, script } = await readWith(withExercise(text, [...ACTS, crash], 'See *it* fail').source)
    expect(problems).toEqual([])
    expect(lesson.faults).toMatchObject([...text.faults, { name: 'Slow [orders]', spec: { latency: 3000 } }])
    expect(lesson.steps!.at(-1)!.when).toMatchObject([
      { to: { method: 'POST', path: '/orders' }, gets: { status: '201' } },
      { on: 'fault', is: 'armed' },
      { to: { path: '/orders/o-17' }, gets: { status: '503' }, while: [{ spec: { type: 'latency' } }] },
      { on: 'fault', is: 'cleared' },
      { on: 'service', is: 'crashed' },
    ])
    expect(script!.at(-2)).toMatchObject({ acts: [{ do: 'crash', service: 'orders' }] })
  })

  it('a request that the lesson has is not saved again', () => {
    const { source } = withLinks(text, [sent('GET', '/health', null, 200, {})])!
    expect(source).toBe(`${text.source}\n[Health](request:health)\n`)
  })
})
