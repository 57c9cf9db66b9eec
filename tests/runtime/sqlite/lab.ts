import { expect } from 'vitest'
import type { SandboxRuntime } from '../../../src/contract/runtime.ts'
import type { DatabaseContents } from '../../../src/contract/table-inspection.ts'
import { get, runRequest } from '../labs.ts'
import { fresh, Watched } from '../watched.ts'

export const SERVE = 'uvicorn main:app --host 0.0.0.0 --port 8000'

/** Runs the Python that it is sent. Its connections stay open, so a transaction can too. */
const MAIN = `import functools
import sqlite3
from pathlib import Path

from fastapi import FastAPI

app = FastAPI()


@functools.cache
def connect(path):
    return sqlite3.connect(path, autocommit=True)


@app.get('/')
async def run(code: str):
    exec(code)
`

export const filesWith = (settings: string) => ({
  'compose.yaml': `services:\n  web: {build: ., ports: ['8000'], ${settings}}\nvolumes: {data: {}}\n`,
  'main.py': MAIN,
})
export const WITH_VOLUME = `command: ${SERVE}, volumes: ['data:/data']`

export const runPython = (id: string, code: string, host = 'web') =>
  get(id, `http://${host}:8000/?code=${encodeURIComponent(code)}`)
export const toPython = (path: string, sql: string): string =>
  `connect(${JSON.stringify(path)}).executescript(${JSON.stringify(sql)})`

/** Starts a lab whose service `web` has these settings, and waits for its processes. */
export async function startLab(runtime: SandboxRuntime, settings = WITH_VOLUME, processes = ['web']) {
  const watched = await Watched.start(runtime, runRequest(filesWith(settings), { runId: fresh() }))
  watched.run.pace({ mode: 'max' })
  await watched.until(() => processes.every((name) => watched.has('process.ready', name)))
  let ids = 0
  async function python(code: string, host?: string): Promise<void> {
    const id = String(ids++)
    watched.run.send(runPython(id, code, host))
    await watched.until(() => watched.answer(id) !== undefined)
    expect(watched.answer(id)!.status).toBe(200)
  }
  async function look(database?: string, name?: string, process = 'web'): Promise<DatabaseContents> {
    const inspection = await watched.run.inspect!(process, { database, schema: '', name })
    if ('error' in inspection) throw new Error(inspection.error)
    return inspection
  }
  return {
    watched,
    python,
    look,
    sql: (path: string, sql: string, host?: string) => python(toPython(path, sql), host),
    async crash() {
      watched.run.pace({ mode: 'paused' })
      watched.run.send({ type: 'crash', process: 'web' })
      await watched.until(() => watched.has('process.exit', 'web'))
    },
  }
}

export const valuesIn = ({ selected }: DatabaseContents) => selected!.rows.map(({ values }) => values.join())

/** Each database, followed by its error or by its tables with their counts. */
export const outline = ({ databases }: DatabaseContents) =>
  databases.map(({ name, tables, error }) => [name, error ?? tables.map((one) => `${one.name} ${one.count}`).join()])

export const numbers = (count: number): string =>
  `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})`
