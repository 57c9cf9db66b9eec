import { beforeAll, expect, it } from 'vitest'
import { EXPLANATIONS, findExplanation } from '../../../../src/page/course/search/explanations/find.ts'
import { createNodeRuntime } from '../../../../src/runtime/node/index.ts'
import { play, post, runOf } from '../../../runtime/debug/recorded.ts'
import { MISTAKES } from './mistakes.ts'

/** How a line of the lab's log is recognised here, and the explanation that pasting the whole line must find. */
const LINES: [RegExp, string][] = [
  [/^\/app.*RuntimeWarning/, 'A coroutine was never awaited'],
  [/^AttributeError: 'coroutine/, 'A coroutine was never awaited'],
  [/^TypeError: 'dict'/, 'An object can’t be awaited'],
  [/^RuntimeError/, 'asyncio.run() cannot be called from a running event loop'],
  [/^Task /, 'Task exception was never retrieved'],
  [/^AttributeError: 'None/, 'A value is None'],
  [/^TypeError: 'None/, 'A value is None'],
  [/^KeyError/, 'KeyError'],
  [/^TypeError: .*datetime/, 'An object is not JSON serializable'],
  [/^\{"detail":\[|" 422 /, '422 Unprocessable Content'],
  [/^\{"detail":"|" 40[45] /, '404 Not Found, or 405 Method Not Allowed'],
  [/^Internal|" 500 |^ERROR: +Exception/, '500 Internal Server Error'],
  [/^fastapi.exceptions.Response|'input': None/, 'ResponseValidationError'],
  [/^fastapi.exceptions.FastAPIError/, 'Invalid args for response field'],
  [/^pydantic_core|int_parsing/, 'Pydantic’s ValidationError'],
  [/^httpx2.ConnectError: (All|.Errno 111)/, 'ConnectError, or connection refused'],
  [/^httpx2.ConnectError: .Errno -/, 'Name or service not known'],
  [/^httpx2.Read/, 'A call timed out'],
  [/^httpx2.HTTP/, 'HTTPStatusError'],
  [/^json\./, 'JSONDecodeError'],
  [/^sqlalchemy.*product\.id/, 'IntegrityError'],
  [/^sqlalchemy.*: product$/, 'No such table or column'],
  [/^sqlalchemy.orm/, 'An instance is not bound to a Session'],
  [/^sqlalchemy.*locked/, 'The database is locked'],
  [/localhost.*9092/, 'Kafka: unable to bootstrap'],
  [/^TypeError: .*<class/, 'Kafka: not supported type for a value or key'],
  [/^aiokafka.errors.Commit/, 'Kafka: CommitFailedError'],
  [/^Topic|^Group Coordinator/, 'Kafka: a topic or coordinator is not available yet'],
  [/^Module/, 'No module of that name'],
  [/^ERROR: .*"api"/, 'Error loading ASGI app'],
  [/^stock listens/, 'A service listens on the wrong address'],
  [/^payments listens/, 'A service listens on the wrong address'],
  [/endless\(\)/, 'The code ran too long'],
]

let log: string[]
beforeAll(async () => {
  const runtime = createNodeRuntime()
  const { events } = await play(runtime, runOf(MISTAKES), [post(55, 'http://orders:8000/endless')], 60).finally(() =>
    runtime.dispose(),
  )
  log = events.flatMap((event) =>
    event.kind === 'stdout' || event.kind === 'stderr'
      ? event.text.split('\n')
      : event.kind === 'problem'
        ? event.message
        : [],
  )
}, 300_000)

it.each(LINES)('[K39] the real message %s is explained', (pattern, title) => {
  const titles = log.filter((line) => pattern.test(line)).map((line) => findExplanation(line)?.title)
  expect([...new Set(titles)]).toEqual([title])
})

it('[K39] every explanation is tried with a real message, unless the page itself words it', () => {
  const untried = EXPLANATIONS.map(({ title }) => title).filter((title) => !LINES.some(([, tried]) => tried === title))
  expect(untried).toEqual(['A call blocked the event loop', 'Undo your changes'])
})
