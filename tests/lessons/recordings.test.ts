import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import type { LabEvent } from '../../src/contract/events.ts'
import { buildStarterFiles } from '../../src/contract/milestones.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { isSitting } from '../../src/course/sitting/plan.ts'
import { loadGradedLessons } from '../../src/grading/course.ts'
import { buildCheckRequest } from '../../src/grading/grader.ts'
import { NOTHING_WITHHELD } from '../../src/grading/grading-yaml.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { windowAround } from '../../src/views/debugger/index.ts'
import { LESSONS } from '../../tools/testing/course.ts'
import { play, record } from '../runtime/debug/recorded.ts'

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

/** Only a failed check has a log. So the first check that uses the lab, and the last, fail once they have passed. */
const KEEP_LOGS = `
import pytest

@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items):
    import inspect
    searches = ("every_order", "random_faults", "run_tests", "experiment", "lab.image", "test_rules", "traffic.run")
    plain = [item for item in items if not any(word in inspect.getsource(item.function) for word in searches)]
    items[:] = plain[:1] + plain[1:][-1:]

@pytest.hookimpl(wrapper=True)
def pytest_pyfunc_call():
    yield
    raise AssertionError("passed")
`
const CONFTEST = 'checks/conftest.py'

/** [DB3] One step into another service for each way to get there, besides plain HTTP. */
const LINKS: Record<string, string[]> = {
  '02-one-to-many/14-grpc': [
    'till: item = await stock.GetItem(stock_pb2.ItemRequest(name=name)) -> stock: warehouse = warehouse_of(request)',
  ],
  '03-event-driven/04-outbox': [
    'orders: await producer.send_and_wait( -> shipping: await asyncio.to_thread(pack, json.loads(message.value))',
  ],
  '03-event-driven/08-retry-queues': [
    'mailer: await app.state.channel.default_exchange.publish(message, routing_key=queue) -> mailer: try:',
  ],
  '06-serverless/01-functions': ['http.request -> orders-1: order = table.load(order_id)'],
  '06-serverless/02-at-least-once': ['bus.deliver -> Packer-1: failures = []'],
}

describe('[DB1] with the recorder, a solution does what it does without', () => {
  it.each(LESSONS)('%s', { timeout: 1_400_000 }, async (id) => {
    const course = await loadGradedLessons(ROOT, path.join(ROOT, 'lessons', id))
    const graded = (await course.with(NOTHING_WITHHELD)).get(id)!
    const { lesson } = graded
    const world = graded.world ?? undefined
    const request = await buildCheckRequest(graded, overlay(buildStarterFiles(lesson), lesson.solution))
    const { run, seeds } = request
    const logs: LabEvent[][] = []
    if (!isSitting(lesson)) {
      const checks = { ...lesson.checks, [CONFTEST]: `${lesson.checks[CONFTEST] ?? ''}${KEEP_LOGS}` }
      const { results } = await runtime.check(
        { run, checks, seeds: seeds.slice(0, 1), randomRuns: 1 },
        { result: () => {}, log: (_id, _seed, events) => void logs.push(events) },
        world,
      )
      for (const { message } of results) expect(message).toContain('passed')
    }
    // A lesson without such a check still has a lab that starts.
    if (logs.length === 0) logs.push((await play(runtime, run, [], 20, world)).events)
    const links = new Set<string>()
    let steps = 0
    for (const events of logs) {
      const { seed } = events.find((event) => event.kind === 'run.start')!
      const seq = events.findLast(({ kind }) => kind === 'http.response')?.seq ?? events.length - 1
      // `record` rejects if the replay's log has another hash.
      const window = windowAround(events, seq, events.at(-1)!.t)
      const { recording, timeline, where } = await record(runtime, { run: { ...run, seed }, events }, window, world)
      expect(recording.gaps.filter(({ reason }) => reason === 'diverged')).toEqual([])
      steps += recording.steps.length
      for (const cause of timeline.causes) {
        const [first] = timeline.stepsOf(cause)
        const { parent } = timeline.frameOf(first!)
        links.add(`${parent < 0 ? cause.kind : where(parent)} -> ${where(first)}`)
      }
    }
    expect(steps).toBeGreaterThan(0)
    // RabbitMQ's consumer there takes messages in two places, and nowhere else.
    if (id === '03-event-driven/08-retry-queues')
      expect([...links].filter((link) => !/^http|-> (post: |mailer: (try|if message is None):$)/.test(link))).toEqual(
        [],
      )
    expect([...links]).toEqual(expect.arrayContaining(LINKS[id] ?? []))
  })
})
