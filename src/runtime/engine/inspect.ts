import { inspectionSchema, type Inspection, type TableChoice } from '../../contract/table-inspection.ts'
import type { World } from '../../kernel/index.ts'
import { getErrorMessage } from '../../lib/error-message.ts'

/** Reads the tables of a database, between two steps of its world. Whatever goes wrong, the run continues. */
export async function inspect(world: World, process: string, table: TableChoice): Promise<Inspection> {
  const handle = world.handles[world.state.processes.findIndex(({ name }) => name === process)]
  if (!handle?.inspect || !world.process(process)?.ready) return { error: `${process} is not running.` }
  try {
    // A service can redefine what the catalogue returns, and the page drops a message that has another shape.
    return inspectionSchema.parse(await handle.inspect(table))
  } catch (error) {
    return { error: `The tables of ${process} could not be read: ${getErrorMessage(error)}` }
  }
}
