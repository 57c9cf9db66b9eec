import type { FileViews } from '../../contract/process.ts'
import {
  inspectionSchema,
  type DatabaseContents,
  type Inspection,
  type TableChoice,
} from '../../contract/table-inspection.ts'
import type { World } from '../../kernel/index.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { PersistedFiles } from '../../process/filesystem.ts'
import type { SqliteInspector } from './sqlite/inspector.ts'

/**
 * Reads the tables of a database server, or those in a service's SQLite files, between two steps of the world. Whatever
 * goes wrong, the run continues.
 */
export async function inspect(
  world: World,
  sqlite: SqliteInspector,
  process: string,
  table: TableChoice,
): Promise<Inspection> {
  const p = world.state.processes.findIndex(({ name }) => name === process)
  const [state, handle] = [world.state.processes[p], world.handles[p]]
  const stopped = { error: `${process} is not running.` }
  // A process has no spec before it is first created.
  if (!state?.spec || state.phase === 'waiting' || state.phase === 'starting') return stopped

  async function readFiles(): Promise<DatabaseContents> {
    const files = world.withVolumeFiles(p, handle?.files?.() ?? filesLeft(state!.left))
    const contents = await sqlite.inspect(process, files, table)
    if (state!.phase === 'running') return contents
    const left = contents.databases.length > 0 ? 'This is the data that it left.' : 'It left no SQLite file.'
    return { ...contents, notice: [stopped.error, left, contents.notice ?? ''].join(' ').trim() }
  }

  try {
    if (state.spec.server === undefined) return inspectionSchema.parse(await readFiles())
    if (!handle?.inspect || !state.ready) return stopped
    // A service can redefine what the catalogue returns, and the page drops a message that has another shape.
    return inspectionSchema.parse(await handle.inspect(table))
  } catch (error) {
    return { error: `The tables of ${process} could not be read: ${getErrorMessage(error)}` }
  }
}

/** The files of a container that will start again. A process in another thread leaves only a number. */
const filesLeft = (left: unknown): FileViews =>
  new Map(
    Array.isArray(left) ? (left as PersistedFiles).flatMap(([path, bytes]) => (bytes ? [[path, bytes]] : [])) : [],
  )
