import { expect, it, vi } from 'vitest'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { listPredictionActions } from '../../../src/course/review/trial-log.ts'
import { tryOut } from '../../../src/page/lab/stores/trial-run.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { fakeRuntime } from '../../page/fake-runtime.ts'
import { sampleLesson } from '../../page/sample-lesson.ts'
import { grade } from './harness.ts'
import { TWO } from './labs.ts'

vi.setConfig({ testTimeout: 90_000 })

const namesOf = (all: { name: string }[]) => all.map(({ name }) => name)

/** Runs a prediction with the real grader. */
const tried = (saved: Pick<Lesson, 'faults' | 'requests'>, files: Record<string, string> = TWO) =>
  tryOut(
    listPredictionActions(
      { title: '', choices: [], faults: namesOf(saved.faults), requests: namesOf(saved.requests) },
      saved,
    ),
    { ...sampleLesson, seeds: [1] } as Lesson,
    files,
    {
      runtime: fakeRuntime({
        async check({ run, checks }, listener) {
          const graded = await grade(run.files as Record<string, string>, checks as Record<string, string>)
          for (const result of graded.results) listener.result(result)
          for (const [id, events] of graded.logs) listener.log(id.split('@')[0]!, 1, events)
          return graded
        },
      }),
      readLab: (read) => readLab(read),
      loadWorld: async () => undefined,
      newId: () => 'trial',
      timers: { after: () => () => {} },
    },
  )
const responses = (events: readonly LabEvent[]) =>
  events.flatMap((event) => (event.kind === 'http.response' && event.from === 'client' ? [event.status] : []))
const ask = {
  name: 'Ask',
  method: 'GET',
  url: 'http://orders:8001/',
  headers: [['x-quoted', 'it\'s "$&"']] as [string, string][],
  body: '',
}

it("[D3] a prediction runs the learner's files in a fresh lab: faults first, then the requests", async () => {
  const fault = {
    name: 'Refuse',
    spec: { type: 'http_abort', httpStatus: 503 } as const,
    scope: { from: 'client', to: 'orders' },
  }
  const { events } = await tried({ faults: [fault], requests: [ask, { ...ask, name: 'Twice', times: 2 }] })
  expect(responses(events)).toEqual([503, 503, 503])
  expect(events.filter((event) => event.kind === 'fault.arm')).toHaveLength(1)
})

it('[D3] and says why where it cannot', async () => {
  await expect(tried({ faults: [], requests: [ask] }, { ...TWO, 'compose.yaml': 'services: 3\n' })).rejects.toThrow(
    /compose\.yaml:1/,
  )
  const broken = Object.fromEntries(
    Object.entries(TWO).map(([path, text]) => [path, path.endsWith('.py') ? 'import nothing_of_that_name\n' : text]),
  )
  await expect(tried({ faults: [], requests: [ask] }, broken)).rejects.toThrow(/nothing_of_that_name|not start/)
})
