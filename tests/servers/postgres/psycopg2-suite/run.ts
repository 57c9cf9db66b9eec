import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { PYTHON } from '../../../../src/node/packages/lock-file.ts'
import { fetchBest, findPip, lastError } from '../../../../src/node/packages/pip.ts'
import { listTarEntries } from '../../../../src/node/system/npm-package.ts'
import { CACHE } from '../../../../src/node/system/paths.ts'
import { textOf } from '../../../process/sandbox.ts'
import { eventsOf } from '../lab.ts'

/** The source archive of the version that the sandbox has. */
export const VERSION = '2.9.13'
const SHA256 = 'd36784fc2dae69523ba4b79c7d1d1b4d6e83e87836874f111262f4db940b16a6'

export interface Outcome {
  name: string
  outcome: 'passed' | 'failed' | 'skipped'
  why: string
}

const compose = (only: string): string => `services:
  db:
    image: postgres:17
    command: postgres -c max_prepared_transactions=10
    environment: {POSTGRES_PASSWORD: secret, POSTGRES_DB: psycopg2_test}
    healthcheck: {test: [CMD, pg_isready], interval: 1s}
  suite:
    build: suite
    command: python main.py ${only}
    environment:
      PSYCOPG2_TESTDB_HOST: db
      PSYCOPG2_TESTDB_USER: postgres
      PSYCOPG2_TESTDB_PASSWORD: secret
    depends_on: {db: {condition: service_healthy}}
`

/** The folder `tests` of psycopg2's source archive, which is fetched once. */
async function publishedTests(): Promise<[path: string, text: string][]> {
  const folder = path.join(CACHE, 'psycopg2-suite')
  const archive = path.join(folder, `psycopg2-${VERSION}.tar.gz`)
  if (!fs.existsSync(archive)) {
    fs.mkdirSync(folder, { recursive: true })
    const options = ['--no-binary=:all:', `--python-version=${PYTHON}`]
    const { output } = await fetchBest(await findPip(), folder, options, [[`psycopg2==${VERSION}`, SHA256]])
    if (!fs.existsSync(archive)) throw new Error(`psycopg2's source archive could not be fetched: ${lastError(output)}`)
  }
  return listTarEntries(gunzipSync(fs.readFileSync(archive))).flatMap(([name, bytes]) => {
    const [, inside] = /^psycopg2-[\d.]+\/(tests\/\w+\.py)$/.exec(name) ?? []
    return inside && bytes ? [[inside, bytes.toString()]] : []
  })
}

/** Runs the tests whose names begin with `only` in a lab, against the lab's PostgreSQL. */
export async function runSuite(only = ''): Promise<Outcome[]> {
  const files = {
    'compose.yaml': compose(only),
    'suite/main.py': fs.readFileSync(path.join(import.meta.dirname, 'main.py'), 'utf8'),
    ...Object.fromEntries((await publishedTests()).map(([name, text]) => [`suite/${name}`, text])),
  }
  const events = await eventsOf(files, 3600e9, 'suite')
  const own = events.filter((event) => 'process' in event && event.process === 'suite')
  const exit = own.find((event) => event.kind === 'process.exit')
  if (exit?.code !== 0)
    throw new Error(
      `the suite broke off: ${exit?.detail}\n${textOf(own, 'stdout').slice(-500)}${textOf(own, 'stderr').slice(-2000)}`,
    )
  return textOf(own, 'stdout')
    .split('\n')
    .filter((line) => line.startsWith('{"name"'))
    .map((line) => JSON.parse(line) as Outcome)
}
