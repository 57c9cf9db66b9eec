import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import type { ProcessSpec, StepResult } from '../../src/contract/process.ts'
import { createProcessFactory } from '../../src/process/factory.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { SLOW_LIBRARIES } from '../../src/process/slow-imports.ts'
import { image, LIMITS, platform, pool, service, textOf } from './sandbox.ts'

const base = fileURLToPath(new URL('../../public/sandbox/', import.meta.url))

/** Runs the first step of a script. */
async function start(
  main: string,
  more: Partial<ProcessSpec> = {},
  from = pool,
): Promise<StepResult & { text: string }> {
  const process = await createProcessFactory(from, platform, { limits: LIMITS }).create({
    name: 'web',
    hostname: 'web',
    ip: '10.0.0.2',
    argv: ['python', 'main.py'],
    cwd: '/app',
    env: { HOME: '/root', LANG: 'C.UTF-8' },
    entropy: [1, 2, 3, 4],
    epoch: 0,
    ...more,
    files: { '/app/main.py': main, ...more.files },
  })
  const result = await process.step(1, [{ kind: 'start' }])
  process.kill()
  return { ...result, text: result.outputs.map((output) => ('text' in output ? output.text : '')).join('') }
}

/** openai is a package that a lab brings. Its lessons use its image. */
const BUILT_IN = Object.keys(SLOW_LIBRARIES).filter((name) => name !== 'openai')

it.each(BUILT_IN)('[P36] %s has an image, and its import still takes its processor time', async (name) => {
  const module = name === 'opentelemetry' ? 'opentelemetry.sdk.trace' : name
  const [withImage, without] = [await start(`import ${module}`), await start(`if True: import ${module}`)]
  expect([withImage.text, without.text, without.chargedTicks]).toEqual(['', '', undefined])
  expect(withImage.chargedTicks).toBeGreaterThan(withImage.ticks! / 2)
  expect(withImage.ticks! / without.ticks!).toBeCloseTo(1, 0.7)
})

it('[P36] a program gets the same memory whether its image is new, kept, or made again on a used interpreter', async () => {
  const main = 'import redis, random\nprint(id(redis.Redis), id(object()), random.random())'
  const forgetful = new MachinePool(image, { base })
  forgetful.budget.limit = 0
  const first = await start(main, {}, forgetful)
  expect(await start(main, {}, forgetful)).toEqual(first)
  await start('import nats', {}, forgetful)
  await start(
    'import csv, threading\nthreading.Thread(target=threading.Event().wait, daemon=True).start()',
    {},
    forgetful,
  )
  expect(await start(main, {}, forgetful)).toEqual(first)
  expect(await start(main)).toEqual(first)
})

it('[P36] a library sees the variables that it reads on import, however they are set', async () => {
  const name = 'OTEL_PYTHON_FASTAPI_EXCLUDED_URLS'
  const main =
    "import opentelemetry.instrumentation.fastapi as m\nprint(m._excluded_urls_from_env.url_disabled('/health'))"
  const [usual, inEnv, inCode] = [
    await start(main),
    await start(main, { env: { [name]: 'health' } }),
    await start(`import os\nos.environ['${name}'] = 'health'\n${main}`),
  ]
  expect([usual.text, inEnv.text, inCode.text]).toEqual(['False\n', 'True\n', 'True\n'])
  expect([inEnv.chargedTicks! > 0, inCode.chargedTicks]).toEqual([true, undefined])
})

it("[P36] a program's own module replaces one that a library imports, and a wrong import still fails", async () => {
  const own = await start('import aio_pika', { files: { '/app/pamqp.py': 'print("mine")\nraise SystemExit' } })
  expect(own.text).toBe('mine\n')
  expect((await start('import redis.asyncioo')).text).toContain("No module named 'redis.asyncioo'")
})

const BATCHES = `import asyncio, contextlib, time
from fastapi import FastAPI
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor, SpanExporter

class Printer(SpanExporter):
    def export(self, spans):
        print(len(spans), round(time.monotonic() - began, 3))
        time.sleep(0.25)

async def work():
    for count in (1, 0, 5, 1):
        for _ in range(count):
            provider.get_tracer('t').start_span('s').end()
        await asyncio.sleep(2.2)
    provider.get_tracer('t').start_span('s').end()
    provider.shutdown()
    print('shut down', round(time.monotonic() - began, 3))

@contextlib.asynccontextmanager
async def lifespan(app):
    task = asyncio.create_task(work())
    yield

began = time.monotonic()
provider = TracerProvider()
provider.add_span_processor(BatchSpanProcessor(Printer(), schedule_delay_millis=2000, max_export_batch_size=3))
app = FastAPI(lifespan=lifespan)
`

it("[P37] OpenTelemetry's thread exports as a real one does, and allows a checkpoint while it waits", async () => {
  // Indented imports get no image, and so no patch.
  const withRealThread = BATCHES.replaceAll('from opentelemetry', 'if True: from opentelemetry')
  const outcomes: { hasCheckpoint: boolean; text: string }[] = []
  for (const main of [BATCHES, withRealThread]) {
    const world = await service(main)
    const hasCheckpoint = world.checkpoint() !== null
    await world.runUntil(12e9)
    outcomes.push({ hasCheckpoint, text: textOf(world.log.events, 'stdout') })
    world.dispose()
  }
  expect(outcomes[1]!.text).toMatch(/^1 2\.0\n3 4\.4\n.*shut down/s)
  expect(outcomes).toEqual([true, false].map((hasCheckpoint) => ({ hasCheckpoint, text: outcomes[1]!.text })))
})
