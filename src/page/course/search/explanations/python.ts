import type { Explanation } from './explanation.ts'

/** Messages of Python and asyncio. */
export const PYTHON: Explanation[] = [
  {
    title: 'A coroutine was never awaited',
    phrases: ['never awaited', 'coroutine object', 'type coroutine is not JSON serializable'],
    meaning: 'Calling an `async def` function only creates a coroutine. Its body does not run until you await it.',
    cause: 'A missing `await`, often before an HTTP call, a Kafka call or a helper of your own.',
    fix: 'Write `order = await find_order(id)`, inside an `async def`. To use the result at once, add brackets: `(await client.get(url)).json()`.',
  },
  {
    title: 'An object can’t be awaited',
    phrases: ["can't be awaited", "can't be used in 'await' expression"],
    meaning: 'The value after `await` is an ordinary result, so there is nothing to wait for.',
    cause:
      'The function is a plain `def`, such as `response.json()`, `time.sleep()` or a method of a synchronous `Session`.',
    fix: 'Remove the `await`, or call the asynchronous version, such as `asyncio.sleep()` or a method of `AsyncClient`.',
  },
  {
    title: 'asyncio.run() cannot be called from a running event loop',
    phrases: ['from a running event loop', 'event loop is already running'],
    meaning: '`asyncio.run()` starts an event loop, but this thread already has one.',
    cause: '`asyncio.run()` is called in a handler, or while uvicorn imports your module.',
    fix: 'Use `await` instead. Move start-up work into the application’s `lifespan` function.',
  },
  {
    title: 'Task exception was never retrieved',
    phrases: ['never retrieved'],
    meaning: 'A background task ended with an exception, and nothing awaited the task. The service keeps running.',
    cause: 'A consumer or another loop, started with `create_task()`, raised an error that it does not handle.',
    fix: 'Read the traceback below the message. If the loop should survive that error, catch and log it inside the loop.',
  },
  {
    title: 'A value is None',
    phrases: ['NoneType object', 'NoneType has no attribute', 'NoneType … subscriptable'],
    meaning: 'The value before the dot or the square bracket is `None`, not the object that you expected.',
    cause: 'A look-up such as `session.get()` or `dict.get()` found nothing, or a function ended without `return`.',
    fix: 'Find the line that produced the value. If it may be missing, test `if order is None`, and in a handler raise `HTTPException(404)`.',
  },
  {
    title: 'KeyError',
    phrases: ['KeyError'],
    meaning: 'A dictionary has no such key. The message shows the key that was asked for.',
    cause:
      'An unknown ID, an unset environment variable, `"1"` in place of `1`, or an error response read as if it were a success.',
    fix: 'Look at the dictionary in the debugger. Check a response’s status before you read its body, and use `.get()` for a key that may be missing.',
  },
  {
    title: 'An object is not JSON serializable',
    phrases: ['JSON serializable', 'JSON serialisable'],
    meaning: 'JSON has only strings, numbers, booleans, null, lists and objects, and this value is none of them.',
    cause:
      'A model, `datetime`, `UUID` or `Decimal` was passed to `json.dumps()`, `JSONResponse` or a client’s `json=`.',
    fix: 'Convert it first, with `order.model_dump(mode="json")` or FastAPI’s `jsonable_encoder(value)`.',
  },
]
