import type { Process, ProcessFactory, ProcessSpec } from '../../../contract/process.ts'
import type { RunRequest } from '../../../contract/run.ts'
import type { Refusal } from '../../../contract/saved-run.ts'
import type { State, World } from '../../../kernel/index.ts'
import { gunzip } from '../../../lib/gzip.ts'
import { readValue, type ReadPart } from './blocks.ts'
import type { Extent } from './plain-data.ts'
import { canResumeFrom, type Root } from './root.ts'
import { loadLog, type SavedLog } from './saved-log.ts'

/** The parts of a checkpoint with their numbers. The first is its root. */
export type Parts = [id: number, part: Blob][]

/**
 * Lets a world that has not booted continue from a stored checkpoint (SPEC C5). Returns null if it does. Otherwise the
 * world is untouched, and can boot.
 */
export async function resume(world: World, request: RunRequest, parts: Parts): Promise<Refusal | null> {
  const blobs = new Map(parts)
  const read: ReadPart = (id) => gunzip(blobs.get(id)!)
  try {
    const root = JSON.parse(new TextDecoder().decode(await read(parts[0]![0]))) as Root
    if (!canResumeFrom(root, request)) return 'run'
    const { state, log } = (await readValue(root.kernel, read)) as { state: State; log: SavedLog }
    const mark = loadLog(log)
    const specs = state.processes.map(({ spec }) => spec)
    world.adopt(state, mark, await loadProcesses(world.factory, specs, root.processes, read))
    return null
  } catch {
    return 'damaged'
  }
}

/** Loads all processes or none. They are created together, but read in turn, so that few are unpacked at any time. */
async function loadProcesses(
  factory: ProcessFactory,
  specs: readonly ProcessSpec[],
  extents: readonly (Extent | null)[],
  read: ReadPart,
): Promise<(Process | null)[]> {
  const processes = extents.map((): Process | null => null)
  let reading: Promise<unknown> = Promise.resolve()
  const outcomes = await Promise.allSettled(
    extents.map(async (extent, p) => {
      if (extent === null) return
      const process = (processes[p] = await factory.create(specs[p]!))
      const saved = reading.then(() => readValue(extent, read))
      reading = saved.then(() => null)
      reading.catch(() => {})
      await process.load!(await saved)
    }),
  )
  const failed = outcomes.find((outcome) => outcome.status === 'rejected')
  if (failed === undefined) return processes
  for (const process of processes) process?.kill()
  throw failed.reason
}
