import { describe, expect, it } from 'vitest'
import type { Lab } from '../../src/contract/lab.ts'
import type { ProcessSpec } from '../../src/contract/process.ts'
import { IsolatedServices } from '../../src/runtime/engine/isolated-services.ts'
import { SECOND } from '../../src/lib/time.ts'
import { resolveLogSources, resolveProcesses } from '../../src/checks/grade/service-control.ts'
import { createProcessFactory } from '../../src/process/factory.ts'
import type { World } from '../../src/kernel/index.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { runRequest } from '../runtime/labs.ts'
import { events, get, printed } from '../kernel/fake-process.ts'
import { LIMITS, platform, pool } from './sandbox.ts'

const factory = createProcessFactory(pool, platform, { limits: { ...LIMITS, kills: true } })

/** Boots a lab with the function `hello`, whose code is mounted. */
async function hello(
  code: string,
  settings = '',
  handler = 'app.handler',
  made = (_lab: Lab) => factory,
): Promise<World> {
  const compose = `services:\n  hello:\n    image: public.ecr.aws/lambda/python:3.14\n    volumes: ["./hello:/var/task"]\n    command: ${handler}\n    environment: {${settings.includes('MEMORY') ? '' : 'AWS_LAMBDA_FUNCTION_MEMORY_SIZE: 1769, '}${settings}}\n`
  const request = runRequest({ 'compose.yaml': compose, 'hello/app.py': code })
  const world = newWorld({ request, factory: made(request.lab) })
  await world.boot()
  return world
}

/** Calls the function with each event in turn, and returns what came back, without request ids. */
async function call(world: World, ...given: unknown[]): Promise<unknown[]> {
  for (const event of given) {
    world.apply(
      get('http://hello:8080/2015-03-31/functions/function/invocations', {
        method: 'POST',
        body: JSON.stringify(event),
      }),
    )
    await world.runUntil(world.now + 10 * SECOND)
  }
  return events(world, 'http.response')
    .slice(-given.length)
    .map(({ body }) => JSON.parse(body!.text.replaceAll(/[0-9a-f]{8}-[0-9a-f-]{27}/g, 'ID')) as unknown)
}

const HANDLER = `
import logging, os, sys, time
print('loading')
def handler(event, context):
    if event == 'fails': raise ValueError('no')
    if event == 'a set': return {1}
    if event == 'exits': sys.exit(3)
    if event == 'sleeps': time.sleep(5)
    if event == 'fills': return len([bytes(1_000_000) for _ in range(3000)])
    if event == 'context': return [context.function_name, context.memory_limit_in_mb, context.get_remaining_time_in_millis(), os.environ['AWS_LAMBDA_INITIALIZATION_TYPE'], os.getcwd()]
    logging.warning('seen %s', event)
    return event
`

it('[G8] the environments of an untrusted function are made among the guests', async () => {
  const made: string[] = []
  const create = (spec: ProcessSpec) => {
    made.push(spec.name)
    return factory.create(spec)
  }
  const guests = { factory: () => ({ create }), close: async () => {} }
  const world = await hello(HANDLER, '', 'app.handler', (lab) =>
    new IsolatedServices(guests, lab, ['hello']).besideOnce(factory, LIMITS),
  )
  expect([await call(world, 'hi'), made]).toEqual([['hi'], ['hello-1']])
  world.dispose()
})

describe('[Q1] the program of a function', () => {
  // Recorded from AWS's emulator with awslambdaric 4.2.2 on CPython, except for the timeout and the memory, where AWS
  // itself has other words.
  it("answers, fails and ends as with AWS's emulator", async () => {
    const world = await hello(HANDLER, 'AWS_LAMBDA_FUNCTION_TIMEOUT: 2')
    const exit = (why: string): unknown => ({
      errorType: 'Runtime.ExitError',
      errorMessage: `RequestId: ID Error: Runtime exited ${why}`,
    })
    expect(await call(world, { a: 1 }, 'fails', 'a set', 'exits', 'sleeps', 'fills', 'context')).toEqual([
      { a: 1 },
      {
        errorMessage: 'no',
        errorType: 'ValueError',
        requestId: 'ID',
        stackTrace: [
          "  File \"/var/task/app.py\", line 5, in handler\n    if event == 'fails': raise ValueError('no')\n",
        ],
      },
      {
        errorMessage: 'Unable to marshal response: Object of type set is not JSON serializable',
        errorType: 'Runtime.MarshalError',
        requestId: 'ID',
        stackTrace: [],
      },
      exit('with error: exit status 3'),
      { errorType: 'Sandbox.Timedout', errorMessage: 'RequestId: ID Error: Task timed out after 2.00 seconds' },
      exit('with error: signal: killed'),
      ['hello', '1769', 2000, 'on-demand', '/var/task'],
    ])
    // An environment that has ended is replaced: one start for the first request, and one after each end.
    expect(
      printed(world, 'hello-1')
        .join('')
        .match(/loading/g),
    ).toHaveLength(4)
    world.dispose()
  })

  it('writes the log that AWS writes', async () => {
    const world = await hello(HANDLER)
    await call(world, 1)
    const log = printed(world, 'hello-1')
      .join('')
      .replaceAll(/[0-9a-f]{8}-[0-9a-f-]{27}/g, 'ID')
      .replaceAll(/Duration: [\d.]+/g, 'Duration: N')
      .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    expect(log).toMatch(
      /^loading\nSTART RequestId: ID Version: \$LATEST\n\[WARNING\]\tTIME\tID\tseen 1\nEND RequestId: ID\nREPORT RequestId: ID\tInit Duration: N ms\tDuration: N ms\tBilled Duration: N ms\tMemory Size: 1769 MB\tMax Memory Used: \d\d MB\t\n$/,
    )
    world.dispose()
  })

  it.each([
    [
      'import nowhere',
      'app.handler',
      'Runtime.ImportModuleError',
      "Unable to import module 'app': No module named 'nowhere'",
    ],
    [
      'handler = 1 +',
      'app.handler',
      'Runtime.UserCodeSyntaxError',
      "Syntax error in module 'app': invalid syntax (app.py, line 1)",
    ],
    ['', 'app.handler', 'Runtime.HandlerNotFound', "Handler 'handler' missing on module 'app'"],
    ['', 'other.handler', 'Runtime.ImportModuleError', "Unable to import module 'other': No module named 'other'"],
  ])('that cannot start says why: %s, %s', async (code, handler, errorType, errorMessage) => {
    const world = await hello(code, '', handler)
    expect(await call(world, 1)).toMatchObject([{ errorType, errorMessage, requestId: '' }])
    world.dispose()
  })

  it('computes more slowly with less memory', async () => {
    const code = 'def handler(event, context):\n    return sum(i * i for i in range(300_000))\n'
    const took = async (memory: number): Promise<number> => {
      const world = await hello(code, `AWS_LAMBDA_FUNCTION_MEMORY_SIZE: ${memory}`)
      await call(world, 1, 1)
      const [, warm] = events(world, 'function.end')
      world.dispose()
      return warm!.durationMs
    }
    expect((await took(512)) / (await took(1024))).toBeCloseTo(2, 1)
  })

  it('has a whole processor in its init phase, unless it is provisioned', async () => {
    const code = 'TOTAL = sum(i * i for i in range(300_000))\ndef handler(event, context):\n    return TOTAL\n'
    const initMs = async (memory: number, more = ''): Promise<number> => {
      const world = await hello(code, `AWS_LAMBDA_FUNCTION_MEMORY_SIZE: ${memory}${more}`)
      await call(world, 1)
      const started = [...events(world, 'function.environment'), ...events(world, 'function.start')]
      world.dispose()
      return started.find((event) => event.initMs !== undefined)!.initMs!
    }
    const onDemand = await initMs(128)
    expect(onDemand).toBeCloseTo(await initMs(1769), 0)
    const provisioned = '}\n    x-function: {ProvisionedConcurrencyConfig: {ProvisionedConcurrentExecutions: 1}'
    expect(((await initMs(128, provisioned)) - 85) / (onDemand - 85)).toBeCloseTo(1769 / 128, 0)
  })

  it('loses that processor after 10 s', async () => {
    const code = [
      'import time',
      'def work():',
      '    start = time.monotonic()',
      '    sum(i * i for i in range(100_000))',
      '    time.sleep(0.000001)',
      '    return time.monotonic() - start',
      'EARLY = work()',
      'time.sleep(10)',
      'LATE = work()',
      'def handler(event, context):',
      '    return LATE / EARLY',
    ].join('\n')
    const world = await hello(code, 'AWS_LAMBDA_FUNCTION_MEMORY_SIZE: 128, AWS_LAMBDA_FUNCTION_TIMEOUT: 30')
    await call(world, 1)
    await world.runUntil(world.now + 20 * SECOND)
    expect(Number(events(world, 'http.response').at(-1)!.body!.text)).toBeGreaterThan(10)
    world.dispose()
  })
})

it('[Q1] a check reads the log of a function by its name, and reaches its environments by theirs', async () => {
  const world = await hello(HANDLER)
  await call(world, 1)
  expect(resolveLogSources(world, 'hello')).toEqual(['hello', 'hello-1'])
  expect([resolveProcesses(world, 'hello'), resolveProcesses(world, 'hello-1')]).toEqual([['hello'], ['hello-1']])
  world.dispose()
})

it('[Q1] [C1] a warm environment is in a checkpoint, with what its program has in memory', async () => {
  const world = await hello(
    'count = 0\ndef handler(event, context):\n    global count\n    count += 1\n    print(event)\n    return count\n',
  )
  expect(await call(world, 1, 2)).toEqual([1, 2])
  const warm = world.checkpoint()
  expect(warm).not.toBeNull()
  expect(await call(world, 3)).toEqual([3])
  const [hash, commands] = [world.log.hash(), world.recorded()]
  await world.restore(warm!, { commands })
  await world.runUntil(world.now + 10 * SECOND)
  expect(world.log.hash()).toBe(hash)
  expect(printed(world, 'hello-1').filter((line) => /^\d\n$/.test(line))).toEqual(['1\n', '2\n', '3\n'])
  world.dispose()
})
