import { LIMITS } from '../../../contract/limits.ts'
import type { Process, ProcessFactory, ProcessOutput, RecorderPlan } from '../../../contract/process.ts'
import { RECORDING_LIMITS, type RecordRequest } from '../../../contract/recording.ts'
import type { ProcessLimits } from '../../../process/pyodide-process.ts'
import type { TapeProcess, Tape, TapeStep } from './tape.ts'

export interface ReplayDeps {
  /** Its processes read `limits` at every tick. */
  factory(limits: ProcessLimits): ProcessFactory
  /** Lets the engine handle messages. */
  turn(): Promise<void>
  isCancelled(): boolean
}

/** The ticks for a step that was stopped as an endless loop in the run: enough to record the loop's first rounds. */
const TICKS_OF_STUCK = 150_000

/** The longest (ns) that a process pauses because it spins. */
const AFTER_SPINNING = 2e6

/** Returns false to end the replay. `isSame`: the process has done what it did in the run. */
type Listener = (turn: TapeStep, outputs: ProcessOutput[], isSame: boolean) => boolean

/**
 * Runs one process again with the recorder, on the inputs that it had in the run. Nothing that it does reaches another
 * process, so recording cannot change the run, however much time it costs.
 */
export async function replayProcess(
  {
    tape,
    life,
    request,
    probe,
  }: { tape: Tape; life: TapeProcess; request: RecordRequest; probe?: RecorderPlan['probe'] },
  deps: ReplayDeps,
  listener: Listener,
): Promise<void> {
  const first = life.turns.find(({ t }) => t >= request.since)
  if (first === undefined || life.sources.size === 0) return
  const limits: ProcessLimits = { memory: request.run.limits.memory, ticks: LIMITS.ticks, kills: true }
  const factory = deps.factory(limits)
  const recorder = {
    sources: Object.fromEntries([...life.sources].map(([file, { text }]) => [file, text])),
    since: first.given[0],
    ...RECORDING_LIMITS,
    ...(probe && { probe }),
  }
  const process = await create(tape, life, factory, recorder)
  try {
    for (const turn of life.turns) {
      const isStuck = turn.result.outputs.some((output) => output.kind === 'problem' && output.code === 'stuck')
      limits.ticks = isStuck ? TICKS_OF_STUCK : 2 * LIMITS.ticks
      // The recorder's own work must not look like a busy wait. After a real one, the process wakes up very soon.
      limits.neverSpins = (turn.result.deadline ?? Infinity) - turn.given[0] > AFTER_SPINNING
      const { outputs } = await process.step(...turn.given)
      const isSame = isStuck || conduct(outputs) === conduct(turn.result.outputs)
      if (!listener(turn, outputs, isSame) || !isSame) return
      await deps.turn()
      if (deps.isCancelled()) return
    }
  } finally {
    process.kill()
  }
}

/** A later program of a container finds the files that the earlier ones have left, so those run first. */
async function create(
  tape: Tape,
  life: TapeProcess,
  factory: ProcessFactory,
  recorder?: RecorderPlan,
): Promise<Process> {
  const spec = { ...life.spec, ...(recorder && { recorder }) }
  if (spec.left === undefined) return factory.create(spec)
  const before = tape.lives.slice(0, tape.lives.indexOf(life)).findLast((one) => one.spec.name === spec.name)!
  const earlier = await create(tape, before, factory)
  for (const { given } of before.turns) await earlier.step(...given)
  const left = earlier.leave?.()
  earlier.kill()
  return factory.create({ ...spec, left })
}

const latin1 = new TextDecoder('latin1')

/** A function tells its platform how much memory it uses, which includes the recorder's. */
const HEAP_HEADER = /^Faultline-Heap: \d+/gm
/** Celery names its queue for replies by a UUID of version 3, which it derives from the address of its app object. */
const REPLY_QUEUE = /[\da-f]{8}-[\da-f]{4}-3[\da-f]{3}-[\da-f]{4}-[\da-f]{12}/g
/** SQLAlchemy keeps a table's indexes in a set, and creates one in each step. The database's reply is the same for all. */
const INDEX = /CREATE (UNIQUE )?INDEX /

/**
 * What a step does to the rest of the lab: the words that it sends on each connection, and whether the process ends.
 * The recorder moves objects in memory. So printed text does not count, which may contain their addresses, nor does the
 * order of the words, which may come from a set: SQLAlchemy loads a row's columns in such an order.
 */
function conduct(outputs: readonly ProcessOutput[]): string {
  const byConnection = new Map<number, string>()
  const add = (fd: number, text: string) => byConnection.set(fd, (byConnection.get(fd) ?? '') + text)
  for (const output of outputs)
    if (output.kind === 'send') add(output.fd, latin1.decode(output.bytes))
    else if (output.kind === 'connect') add(output.fd, `${output.host}:${output.port}`)
    else if (output.kind === 'exit') add(0, String(output.code))
  const wordsOf = (text: string) =>
    INDEX.test(text) ? [INDEX.source] : text.replaceAll(HEAP_HEADER, '').replaceAll(REPLY_QUEUE, '').split(/\W+/).sort()
  return JSON.stringify([...byConnection].sort(([a], [b]) => a - b).map(([fd, text]) => [fd, wordsOf(text)]))
}
