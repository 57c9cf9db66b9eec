import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { planWithTasks } from '../../../src/course/sitting/plan.ts'
import { eventAt, pointOfNoReturn } from '../../../src/course/sitting/point-of-no-return.ts'
import { fakeRuntime } from '../../page/fake-runtime.ts'
import { quiz, read } from './quiz.ts'

const lesson = await quiz()
const plan = planWithTasks(
  lesson,
  1,
  lesson.sitting.tasks.filter(({ name }) => name === 'hi'),
)

/** In this lab, a repair helps only up to `last` seconds. */
async function search(last: number): Promise<number | null> {
  const runtime = fakeRuntime({
    onStart(run) {
      run.emit({
        kind: 'stdout',
        t: 30 * SECOND,
        process: 'outside',
        text: `${JSON.stringify({ task: 1, ok: run.request.commands[0]!.t <= last * SECOND, message: '' })}\n`,
      })
      run.clock(100 * SECOND, { mode: 'paused' })
    },
  })
  return pointOfNoReturn(plan, 30 * SECOND, { runtime, lab: (await read()).lab!, newId: () => 'run' }, () => false)
}

it('[Z6] finds the last moment at which the repair helps, to a second, or says that there is none', async () => {
  const found = (await search(22.5))! / SECOND
  expect([found <= 22.5, found > 21.5]).toEqual([true, true])
  expect(await search(2)).toBeNull()
})

it('[Z6] names an event also if nothing happens right after that moment', () => {
  const log = [20, 28].map((at, seq): LabEvent => ({ kind: 'note', seq, t: at * SECOND, process: '', text: '' }))
  expect([eventAt(log, 24 * SECOND, plan)?.seq, eventAt(log, 27 * SECOND, plan)?.seq]).toEqual([0, 1])
})
