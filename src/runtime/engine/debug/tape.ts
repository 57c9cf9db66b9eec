import { mountsFile } from '../../../contract/container.ts'
import type { LabEvent } from '../../../contract/events.ts'
import { selectTextFiles } from '../../../contract/files.ts'
import type { Process, ProcessFactory, ProcessInput, ProcessSpec, StepResult } from '../../../contract/process.ts'
import type { RecordRequest } from '../../../contract/recording.ts'
import type { World } from '../../../kernel/index.ts'
import { Log } from '../../../kernel/log.ts'
import type { Ns } from '../../../lib/time.ts'

/** One step of a process in the run: what it was given, what it did, and where the world stood. */
export interface TapeStep {
  given: Parameters<Process['step']>
  result: StepResult
  /** Its place among the turns of all processes. */
  order: number
  t: Ns
  events: number
}

/** A process from its start to its end. */
export interface TapeProcess {
  spec: ProcessSpec
  turns: TapeStep[]
  /** The project's Python files that it has, by their paths in the container. */
  sources: Map<string, { path: string; text: string }>
  /** The log's number of each connection, by the process's own. */
  conns: Map<number, number>
}

/** The inputs of a run's Python processes. With them, each can be replayed without the rest of the lab. */
export interface Tape {
  lives: TapeProcess[]
  later: LabEvent[]
}

export type CreateWorld = (
  onEvents: (event: LabEvent) => void,
  wrap: (factory: ProcessFactory) => ProcessFactory,
) => World

const DIVERGED =
  'The replay differs from the run, so the debugger would show something that did not happen. A check that searches ' +
  'many orders of events, or swaps in files of its own, cannot be replayed.'

const decoder = new TextDecoder()

/** Replays a run as it was, with no recorder in any process. Returns null if it was cancelled. */
export async function makeTape(
  request: RecordRequest,
  createWorld: CreateWorld,
  isCancelled: () => boolean,
): Promise<Tape | null> {
  const tape: Tape = { lives: [], later: [] }
  const seen = new Log()
  const hidden = new Set<unknown>(request.hidden.map((path) => request.run.files[path]))
  /** The processes that have had a hidden file. After a restart they still have it, but their spec lists no files. */
  const secret = new Set<string>()
  let order = 0

  /** [DB8] An expression could read any file of its container. */
  const hasHiddenFile = ({ name, files }: ProcessSpec): boolean => {
    const { service } = world.state.processes.find((process) => process.name === name)!
    const isMounted = request.run.lab.services.some(
      (one) => one.name === service && request.hidden.some((path) => mountsFile(one, path)),
    )
    if (isMounted || Object.values(files).some((text) => hidden.has(text))) secret.add(name)
    return secret.has(name)
  }

  const tap = (spec: ProcessSpec, process: Process): Process => {
    const before = spec.left === undefined ? undefined : tape.lives.findLast((one) => one.spec.name === spec.name)
    const life: TapeProcess = { spec, turns: [], sources: new Map(before?.sources), conns: new Map() }
    tape.lives.push(life)
    const addSource = (file: string, text: string): void => {
      if (!file.endsWith('.py')) return
      const { files } = world.state
      const path = likeliest(
        file,
        spec.name,
        Object.keys(files).filter((one) => files[one] === text),
      )
      if (path !== undefined) life.sources.set(file, { path, text })
    }
    for (const [file, text] of Object.entries(selectTextFiles(spec.files))) addSource(file, text)
    const step: Process['step'] = (...given) => {
      const place = { order: order++, t: world.now, events: world.log.length }
      for (const { path, bytes } of given[1].filter(isPythonFile)) addSource(path, decoder.decode(bytes!))
      const state = world.state.processes.find(({ name }) => name === spec.name)
      for (const [fd, { conn }] of state?.fds ?? []) life.conns.set(fd, conn)
      const keep = (result: StepResult): StepResult => {
        life.turns.push({ given, result, ...place })
        return result
      }
      const result = process.step(...given)
      return result instanceof Promise ? result.then(keep) : keep(result)
    }
    return {
      step,
      // A tape only goes forward.
      checkpoint: () => null,
      restore: () => {},
      leave: () => process.leave?.(),
      kill: () => process.kill(),
    }
  }

  const world: World = createWorld(
    (event) => (event.seq < request.events ? seen.append(event) : tape.later.push(event)),
    (factory) => ({
      ...factory,
      create(spec) {
        const made = factory.create(spec)
        if (spec.server !== undefined || hasHiddenFile(spec)) return made
        return made instanceof Promise ? made.then((process) => tap(spec, process)) : tap(spec, made)
      },
    }),
  )
  try {
    await world.boot()
    await world.runUntil(request.until, { stop: isCancelled })
    if (isCancelled()) return null
    if (seen.hash() !== request.hash) throw new Error(DIVERGED)
    return { lives: tape.lives, later: [...tape.later] }
  } finally {
    world.dispose()
  }
}

const isPythonFile = (input: ProcessInput): input is Extract<ProcessInput, { kind: 'file' }> =>
  input.kind === 'file' && input.bytes !== null && input.path.endsWith('.py')

/** Chooses among files of the workspace with the same text: one with the same name, and best in the service's folder. */
function likeliest(file: string, process: string, paths: string[]): string | undefined {
  const named = paths.filter((path) => file.endsWith(`/${path.split('/').at(-1)}`))
  return named.find((path) => process.startsWith(path.split('/')[0]!)) ?? named[0] ?? paths[0]
}
