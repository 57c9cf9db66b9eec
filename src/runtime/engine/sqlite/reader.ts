import { MAX_LOGGED_VALUE_LENGTH } from '../../../contract/database-queries.ts'
import { LIMITS } from '../../../contract/limits.ts'
import type { ProcessFactory, ProcessInput, ProcessSpec } from '../../../contract/process.ts'
import { DEFAULT_EPOCH } from '../../../contract/run-defaults.ts'
import { MAX_INSPECTED_ROWS, type DatabaseContents, type TableChoice } from '../../../contract/table-inspection.ts'
import type { SqliteFile } from './find-databases.ts'

const [REQUEST, RESULT] = ['/tmp/request.json', '/tmp/result.json']

export const READER_LIMITS = { memory: LIMITS.memory / 2, ticks: LIMITS.ticks }

const READER: ProcessSpec = {
  name: 'inspection',
  hostname: 'inspection',
  ip: '127.0.0.1',
  argv: ['python', '-m', 'faultline.inspection', REQUEST, RESULT],
  env: {},
  cwd: '/tmp',
  files: {},
  entropy: [1, 2, 3, 4],
  epoch: DEFAULT_EPOCH,
}

/**
 * Reads copies of SQLite files with python/faultline/inspection. It runs in an interpreter of its own, which belongs to
 * no world and gets none of the learner's other files. Returns null if the files have exhausted its limits.
 */
export async function readDatabases(
  factory: ProcessFactory,
  files: readonly SqliteFile[],
  choice: TableChoice,
): Promise<DatabaseContents | null> {
  const copyOf = (index: number) => `/tmp/copies/${index}`
  const request = {
    copies: Object.fromEntries(files.map(({ path }, i) => [path, copyOf(i)])),
    choice,
    most_rows: MAX_INSPECTED_ROWS,
    longest_value: MAX_LOGGED_VALUE_LENGTH,
  }
  const inputs = files.flatMap(({ parts }, i) =>
    parts.map(([ending, bytes]): ProcessInput => ({ kind: 'file', path: copyOf(i) + ending, bytes })),
  )
  const reader = await factory.create({ ...READER, files: { [REQUEST]: JSON.stringify(request) } })
  try {
    let { deadline } = await reader.step(0, [...inputs, { kind: 'start' }])
    while (deadline !== null) ({ deadline } = await reader.step(deadline, []))
    const result = reader.files?.().get(RESULT)
    return result ? (JSON.parse(new TextDecoder().decode(result)) as DatabaseContents) : null
  } finally {
    reader.kill()
  }
}
