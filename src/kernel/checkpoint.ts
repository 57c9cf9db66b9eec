import type { Process, ProcessSpec } from '../contract/process.ts'
import { emit, processAt, type Kernel } from './kernel.ts'
import type { LogMark } from './log.ts'
import type { State } from './state.ts'

/** A world at one moment (SPEC C1): the kernel's data, the log so far and each process's own memory. */
export interface Checkpoint {
  state: State
  log: LogMark
  /** `owners`: the processes that can go back to the image. The set is weak, or an ended one would keep its interpreter. */
  processes: ({ owners: WeakSet<Process>; spec: ProcessSpec; image: unknown } | null)[]
}

/** Returns null if a process cannot be checkpointed. `earlier`: see Process.checkpoint. */
export function takeCheckpoint(k: Kernel, earlier?: Checkpoint): Checkpoint | null {
  if (k.handles.some((handle) => handle?.hasCheckpoint?.() === false)) return null
  const processes: Checkpoint['processes'] = []
  for (const [p, handle] of k.handles.entries()) {
    if (handle === null) {
      processes.push(null)
      continue
    }
    const image = handle.checkpoint(earlier?.processes[p]?.image)
    if (image === null) return null
    processes.push({ owners: new WeakSet([handle]), spec: processAt(k, p).spec, image })
  }
  return { state: copyOf(k.state), log: k.log.mark(), processes }
}

/**
 * Restores a checkpoint. A living process gets its memory back. One that has ended since is first created again from
 * its spec, which may return a promise.
 */
export function restoreCheckpoint(k: Kernel, checkpoint: Checkpoint, seed: number | undefined): void | Promise<void> {
  k.state = copyOf(checkpoint.state)
  k.log.rewind(checkpoint.log)
  if (seed !== undefined && seed !== k.state.seed) reseed(k, seed)
  const waits: Promise<void>[] = []
  // Environments of functions that did not exist yet.
  for (const handle of k.handles.splice(checkpoint.processes.length)) handle?.kill()
  checkpoint.processes.forEach((saved, p) => {
    const current = k.handles[p] ?? null
    if (current && saved?.owners.has(current) && current.takesBack?.(saved.image) !== false) {
      current.restore(saved.image)
      return
    }
    current?.kill()
    k.handles[p] = null
    if (!saved) return
    const made = k.factory.create(saved.spec)
    const put = (handle: Process): void => {
      handle.restore(saved.image)
      k.handles[p] = handle
      // From now on this process belongs to the checkpoint, so the next return is an ordinary restore.
      saved.owners.add(handle)
    }
    if (made instanceof Promise) waits.push(made.then(put))
    else put(made)
  })
  if (waits.length > 0) return Promise.all(waits).then(() => undefined)
}

/**
 * Clones the state, but shares what never changes once created: recorded commands, the content of files and the specs
 * of processes. They grow with a session, and sharing them keeps a checkpoint as cheap as the changing parts of the
 * world.
 */
function copyOf(state: State): State {
  const { recorded, files, volumes, processes, ...moving } = state
  const specs = processes.map((process) => process.spec)
  const copies = structuredClone(processes.map((process) => ({ ...process, spec: null })))
  return {
    ...structuredClone(moving),
    recorded: recorded.slice(),
    files: { ...files },
    volumes: Object.fromEntries(Object.entries(volumes).map(([name, inside]) => [name, { ...inside }])),
    processes: copies.map((process, p) => ({ ...process, spec: specs[p] as ProcessSpec })),
  }
}

/** Uses other random numbers from now on. The processes keep their memory. */
function reseed(k: Kernel, seed: number): void {
  k.state.seed = seed
  k.state.streams = {}
  emit(k, 'note', '', { text: `seed ${seed} from here on` })
}
