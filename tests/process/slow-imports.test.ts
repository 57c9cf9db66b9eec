import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { findSlowImports } from '../../src/process/slow-imports.ts'

const find = (command: string, files: Record<string, string>, env = {}): string[] =>
  findSlowImports({
    argv: command.split(' '),
    env,
    files: Object.fromEntries(Object.entries(files).map(([path, text]) => [`/app/${path}`, text])),
  })

it('[P36] only the files that a command reaches count, and only their unindented imports', () => {
  const files = {
    'app/__init__.py': 'import nats',
    'app/main.py': 'from .cache import get\nif False:\n    import boto3\n# import httpx\n',
    'app/cache.py': 'from redis import Redis, asyncio',
    'worker.py': 'import aiokafka',
  }
  expect(find('uvicorn app.main:app', files)).toEqual(['nats', 'redis', 'redis.asyncio'])
  expect(find('python worker.py', files)).toEqual(['aiokafka'])
  expect(find('python -m awslambdaric', files, { _HANDLER: 'worker.handle' })).toEqual(['aiokafka'])
  expect(find('python -c worker', files)).toEqual([])
})

it("[P36] a program's own module is not a library", () => {
  expect(find('python main.py', { 'main.py': 'import redis', 'redis.py': '' })).toEqual([])
})

it('[P36] the way in which an import is written does not matter', async () => {
  const forms = [
    'import redis',
    'import os, redis as r',
    'from redis import (\n  Redis,  # the client\n)',
    'import redis; x = 1',
  ]
  const line = fc.constantFrom('', 'x = "import nats"', '# import nats', 'def f():\n    import nats', 'import os')
  await fc.assert(
    fc.property(
      fc.array(line),
      fc.constantFrom(...forms),
      fc.array(line),
      fc.constantFrom('\n', '\r\n'),
      (before, form, after, end) => {
        const text = [...before, form, ...after].join('\n').replaceAll('\n', end)
        expect(find('python main.py', { 'main.py': text })).toEqual(['redis'])
      },
    ),
    { seed: 1 },
  )
})
