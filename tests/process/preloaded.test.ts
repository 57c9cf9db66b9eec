import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import type { Files } from '../../src/contract/files.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { chooseMemoryImage } from '../../src/process/preloaded.ts'
import { runProgram } from '../../src/runtime/engine/run-program.ts'
import { exec, image, LIMITS, platform } from './sandbox.ts'
import { withholdPieces } from './withhold-pieces.ts'

const base = fileURLToPath(new URL('../../public/sandbox/', import.meta.url))
const UVICORN = ['uvicorn', 'main:app']
const wants = (source: string, argv = UVICORN, others: Files = {}) =>
  chooseMemoryImage({ argv, files: { '/app/main.py': source, ...others } })

describe('what a program has imported before it starts', () => {
  it('is the smaller memory for a plain service, its own modules included', () => {
    expect(
      wants(
        'import os, httpx2\nfrom fastapi import FastAPI, HTTPException\nfrom fastapi.responses import JSONResponse\n',
      ),
    ).toBe('first')
    expect(
      wants('from . import models\nfrom store import Store\nimport app.routes as routes\n', UVICORN, {
        '/app/store.py': '',
        '/app/app/routes.py': '',
      }),
    ).toBe('first')
    expect(wants('"""We import nothing."""', ['python', '-c', 'import json; print(1)'])).toBe('first')
    expect(wants('import json\r\nfrom datetime import datetime\r\n')).toBe('first')
  })

  it('has neither pytest nor an ORM for a service that only exports metrics, speaks SQL or uses Kafka', async () => {
    expect(wants('from aiokafka import AIOKafkaConsumer')).toBe('first')
    expect(wants('import aiokafka\nfrom prometheus_client import Counter')).toBe('service')
    expect(wants('from psycopg.rows import dict_row\nfrom psycopg_pool import AsyncConnectionPool')).toBe('service')
    expect(wants('import psycopg, tenacity')).toBe('database')
    expect(wants('import psycopg', ['pytest'])).toBe('database')
    expect(wants('import prometheus_client, structlog')).toBe('more')
    const program =
      'import sys, psycopg; print([m for m in ("psycopg_pool", "pytest", "sqlalchemy") if m in sys.modules])'
    expect((await exec(['python', '-c', program], {})).stdout).toBe("['psycopg_pool']\n")
  })

  it('is the larger one for whatever names anything else', () => {
    expect(wants('import tenacity')).toBe('more')
    expect(wants('from fastapi import FastAPI\nimport json, csv as c\n')).toBe('more')
    expect(wants('def late():\n    from sqlalchemy import select')).toBe('database')
    expect(
      wants('import models', ['alembic', 'upgrade', 'head'], { '/app/models.py': 'from sqlmodel import SQLModel' }),
    ).toBe('database')
    expect(wants('import sqlmodel', UVICORN, { '/app/sqlmodel.py': '' })).toBe('first')
    expect(wants('import store', UVICORN, { '/app/store.py': 'import email.mime.text' })).toBe('more')
    expect(wants('', ['python', '-m', 'pytest', 'checks'])).toBe('more')
    expect(wants('', ['python', '-c', 'import os; import yaml'])).toBe('more')
    expect(wants('', ['pytest'])).toBe('more')
    expect(
      chooseMemoryImage({ argv: UVICORN, files: {}, left: [['/app/main.py', new TextEncoder().encode('import jwt')]] }),
    ).toBe('more')
  })

  it.each([
    ['tenacity', 'pytest'],
    ['sqlalchemy', 'pytest'],
    ['prometheus_client', 'psycopg'],
  ])(
    '[T1] is the same to the byte whether it came with the image or was made here: %s',
    async (module, other) => {
      const program = `import sys, ${module}, json as m\nprint(id(${module}), id(m), id(object()), len(sys.modules), sys.modules["${other}"])`
      const run = async (from: MachinePool): Promise<string> => {
        let text = ''
        const limits = { ...LIMITS, output: 1e6 }
        await runProgram(
          { name: 'program', argv: ['python', '-c', program], files: {}, env: {}, seed: 1, epoch: 0, limits },
          from,
          platform,
          (_stream, more) => {
            text += more
          },
        )
        return text
      }
      // The archives never arrive, so nothing can be imported from them.
      const without = { ...image }
      withholdPieces(without, { neverArrive: true })
      const shipped = await run(new MachinePool(without, { base }))
      expect(shipped).toMatch(new RegExp(String.raw`^\d+ \d+ \d+ \d+ <module '${other}' from`))
      const optional = { ...image.optional, bytes: () => Promise.reject(new Error('not shipped')) }
      const bare = new MachinePool({ ...image, more: null, optional }, { base })
      expect(await run(bare)).toBe(shipped)
      // Runs again in an interpreter that has had the larger memory, and then the smaller one.
      expect(await run(bare)).toBe(shipped)
    },
    60_000,
  )

  it('waits in the interpreter of one that has ended, for the next program that has a database', async () => {
    const from = new MachinePool(image, { base })
    const [used, other] = [await from.takeWith('database'), await from.takeWith('database')]
    const size = used.instance.module.HEAPU8.length
    // A program can write only to memory that it has claimed.
    used.instance.module._sbrk(size - used.instance.module._sbrk(0))
    used.instance.module.HEAPU8.fill(1, size - 100)
    from.give(used)
    other.instance.module.growMemory(2 * size)
    from.give(other)
    await from.prepare(1)
    expect(await from.takeWith('first')).not.toBe(used)
    expect(from.takeWith('database')).toBe(used)
    expect(used.instance.module.HEAPU8).toHaveLength(size)
    expect(used.instance.module.HEAPU8.subarray(size - 100)).toEqual(new Uint8Array(100))
    // The other interpreter's memory is far larger than any program's initial memory.
    expect(await from.takeWith('database')).not.toBe(other)
  }, 60_000)

  it('ends set-up where a module cannot be imported, and tells which', async () => {
    const ran = await exec(['python', 'main.py'], {
      'main.py': 'import faultline.preload\nfaultline.preload.run_more("json not_there broken")\n',
      'broken.py': 'raise ValueError("half made")\n',
    })
    expect(ran.stderr).toContain(
      "not_there: ModuleNotFoundError: No module named 'not_there'\nbroken: ValueError: half made",
    )
    expect(ran.stderr).not.toContain('json:')
  })
})
