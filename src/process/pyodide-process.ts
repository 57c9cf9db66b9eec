import {
  TICK,
  type Clock,
  type FileViews,
  type Process,
  type ProcessInput,
  type ProcessOutput,
  type ProcessSpec,
  type StepResult,
  type Work,
} from '../contract/process.ts'
import { SIGNALS, type Signal } from '../contract/signals.ts'
import type { Ns } from '../lib/time.ts'
import { removeFunctions } from './abandoned-stacks.ts'
import { RandomState } from './random-state.ts'
import { hasRunner, isServed, toPythonCommand } from './command-line.ts'
import { fillEntropy, type EntropyState } from './entropy.ts'
import {
  captureFiles,
  writePersistedFiles,
  collectPersistedFiles,
  restoreFiles,
  viewFiles,
  writeFiles,
  type PersistedFiles,
} from './filesystem.ts'
import { copyLinks } from './fork/linked-code.ts'
import type { SystemCalls } from './fork/system-calls.ts'
import { shareFiles } from './fork/shared-files.ts'
import { isOversized } from './memory-limit.ts'
import { ProcessModels } from './models.ts'
import { installPackages } from './packages.ts'
import { NO_PACKS } from './packs.ts'
import { withoutParkedFrames } from './parked-frames.ts'
import {
  listCheckpointBuffers,
  type Checkpoint,
  type OwnState,
  type SerializedCheckpoint,
} from './process-checkpoint.ts'
import { ignoredSignalText, overMemoryText, explainFailure } from './error-messages.ts'
import { passToPython } from './python-input.ts'
import { toOutput } from './python-output.ts'
import type { Platform } from './virtual-clocks.ts'
import type { Machine } from './machine.ts'
import type { MachinePool } from './pool.ts'
import { CpuMeter } from './cpu-time.ts'
import { growProxyTable, proxyTableLength } from './js-proxy-table.ts'
import { canReopenFiles } from './open-files.ts'
import { loadInterpreter, prefetchInterpreterFiles, saveInterpreter } from './saved-interpreter.ts'
import { SavedMemory } from './saved-memory.ts'
import { Stacks } from './stacks.ts'
import { drawUptime } from './uptime.ts'
import { copyMemory } from './used-memory.ts'
import { VolumeCopy } from './volumes.ts'
import { isSameWork, WorkReader } from './work.ts'
import { toMachineFailure, outOfMemory } from '../contract/machine-failure.ts'

export interface ProcessLimits {
  /** Bytes of memory. */
  memory: number
  /** Whether the process is killed beyond the limit, as a container is. Otherwise it gets a MemoryError. */
  kills?: boolean
  /**
   * The most work between two turns of the event loop, in ticks of a tight loop (see Instance.onTick), about 2 µs each.
   */
  ticks: number
  /** The program is known not to wait by reading a clock, however much it works and reads one. */
  neverSpins?: boolean
  /** The most requests that it may send with `call`. */
  calls?: number
}

export interface ProcessOptions {
  limits: ProcessLimits
  /** Sends the judge's requests to the world. Absent for other programs. */
  call?: (request: string) => Promise<string>
  /** The system calls of a program that may fork (fork/process-table.ts). */
  processes?: SystemCalls
  /** Whether results have `read`. */
  tellsReads?: boolean
}

const decoder = new TextDecoder()

/** How many bytes the inbox has room for. */
const INBOX = 4096

/** How many ticks an interrupted program gets to come to an end. */
const LAST_WORDS = 300_000

/** How many steps lie between two runs of Python's garbage collector (SPEC T5). */
const COLLECT_EVERY = 500

let lastNumber = 0

/** Runs one Python program on a machine of the pool, behind the process port. */
export class PyodideProcess implements Process {
  /** Tells apart the interpreters of one container in a recording. */
  private readonly number = ++lastNumber
  private readonly machine: Machine
  private readonly pool: MachinePool
  private readonly platform: Platform
  private readonly spec: ProcessSpec
  private readonly options: ProcessOptions
  private readonly entropy: EntropyState
  private readonly chance: RandomState
  private readonly models: ProcessModels
  private readonly stacks: Stacks
  private readonly volumes: VolumeCopy
  /** null until the process has a machine. */
  private workReader: WorkReader | null = null
  /** The address of the inbox (entry_points.py). */
  private readonly inbox: number
  private readonly readOnly: string[]
  private readonly forgetProxies: () => void
  private outputs: ProcessOutput[] = []
  private now: Ns = 0
  private steps = 0
  private exited = false
  /** [G40] Whether this step is observed. */
  private isObserved = false
  private broken = false
  private calls = 0
  private released = false
  /** For a forked process: gives the interpreter its own files back. */
  private unshareFiles: (() => void) | null = null
  private readonly processor = new CpuMeter(() => this.workReader?.rounds ?? 0)
  /** The error of the wall clock in ms. */
  private wallOffset = 0
  /** What the monotonic clock shows at virtual time 0, in seconds. */
  private uptime: number
  /**
   * The memory limit in bytes, as its author wrote it, beyond which the process is killed; null: it gets a MemoryError
   * instead.
   */
  private allowed: number | null = null

  constructor(machine: Machine, pool: MachinePool, platform: Platform, spec: ProcessSpec, options: ProcessOptions) {
    this.machine = machine
    this.pool = pool
    this.platform = platform
    this.spec = spec
    this.options = options
    this.entropy = [...spec.entropy]
    this.uptime = drawUptime(spec)
    const { instance } = machine
    if (!machine.imported) machine.packs.restore(NO_PACKS)
    this.forgetProxies = instance.proxyIndex.mark()
    this.limit(null, null)
    instance.files.umask = 0o022
    instance.random.clear()
    instance.missed = false
    instance.streams.stdout = (bytes) => this.print('stdout', bytes)
    instance.streams.stderr = (bytes) => this.print('stderr', bytes)
    instance.onTick = (inC) => this.tick(inC)
    instance.locks.decide = options.processes
      ? (fd, request) => {
          const file = instance.module.FS.streams[fd]?.node
          return !file || options.processes!.lock({ ...request, file })
        }
      : null
    instance.clock.onRead = () => this.processor.read()
    const packages = installPackages(instance.module.FS, spec.packages ?? {})
    writeFiles(instance.module.FS, spec.files)
    if (spec.left !== undefined) writePersistedFiles(instance.module.FS, spec.left as PersistedFiles)
    const mounts = spec.volumes ?? []
    this.volumes = new VolumeCopy(instance, mounts)
    this.readOnly = mounts.filter((mount) => mount.readOnly).map(({ target }) => target)
    instance.module.FS.mkdirTree(spec.cwd)
    instance.files.watch(this.readOnly, this.synced)
    this.models = new ProcessModels(pool.inference, instance.module, spec.inference, {
      charge: (time) => this.processor.compute(time),
      log: (fact) => {
        this.outputs.push(this.belong({ kind: 'model', fact }))
      },
    })
    this.stacks = new Stacks(
      instance.module,
      instance.stack,
      machine.entry,
      options.call ? this.call : null,
      this.processor,
      this.budget,
      () => this.enter(this.now),
      instance.image,
      this.models,
      machine.packs,
      options.processes?.host,
    )
    this.enter(0)
    instance.localTime.address = machine.entry.zone_address() as number
    const generator = machine.entry.attach(this.emit, this.stacks.host, {
      hostname: spec.hostname,
      ip: spec.ip,
      env: { ...spec.env },
      cwd: spec.cwd,
      epochNs: spec.epoch * 1e6,
      packages,
      older: spec.older ?? [],
      ...(spec.differs ? { uptime: this.uptime } : {}),
      ...(spec.protoc ? { protoc: spec.protoc } : {}),
      ...(spec.pins ? { pins: spec.pins } : {}),
      ...(spec.stdin ? { stdin: spec.stdin } : {}),
      ...(options.processes ? { forks: true } : {}),
      ...(spec.recorder ? { recorder: JSON.stringify(spec.recorder) } : {}),
    }) as number
    this.chance = new RandomState(this.entropy, instance.module.HEAPU8, generator)
    this.chance.isUsed ||= this.uptime > 0
    this.workReader = new WorkReader(instance.module, machine.entry.work_address() as number)
    this.inbox = machine.entry.inbox_address() as number
    platform.rest()
  }

  step(now: Ns, inputs: ProcessInput[], clock?: Clock): StepResult | Promise<StepResult> {
    if (this.exited) return { outputs: [], deadline: null }
    this.processor.stepTicks = this.processor.chargedTicks = this.processor.stepReads = 0
    this.volumes.hasChanged = this.isObserved = false
    this.wallOffset = clock?.wall ?? 0
    this.enter(now)
    this.machine.instance.stack.bound()
    try {
      this.machine.entry.begin(now)
      if (++this.steps % COLLECT_EVERY === 0) this.machine.entry.collect()
      for (const input of inputs) {
        if (input.kind === 'start') this.launch()
        else this.deliver(input)
      }
      const pending = this.stacks.drive()
      return pending
        ? pending.then(
            () => this.finished(),
            (error: unknown) => this.fatal(error),
          )
        : this.finished()
    } catch (error) {
      return this.fatal(error)
    }
  }

  /** The limits as the program sees them. */
  private readonly budget = {
    ticks: (): number => this.options.limits.ticks,
    imports: (): void => this.processor.imports(this.options.limits.ticks),
    memory: (): string => (this.isOverMemory() ? this.overMemory() : ''),
  }

  private launch(): void {
    // [P36] Imports that an image has saved still take their processor time.
    this.processor.compute((this.machine.imported?.ticks ?? 0) * TICK)
    const argv = toPythonCommand(this.spec.argv, this.spec)
    this.machine.entry.launch(argv, isServed(argv))
  }

  private finished(): StepResult {
    const failure = this.machineFailure
    if (failure) return this.fatal(failure)
    if (!this.exited && this.isOverMemory()) this.tellEnd('memory', this.overMemory())
    try {
      // A deadline more than 104 days away arrives as a BigInt.
      return this.result(this.exited ? -1 : Number(this.machine.entry.deadline()))
    } catch (error) {
      return this.fatal(error)
    }
  }

  /** Whether the process has read a piece of an archive that has not arrived yet. Its results since then are invalid. */
  get missed(): boolean {
    return this.machine.instance.missed
  }

  hasCheckpoint(): boolean {
    return this.stacks.parked === 0 && !this.broken && canReopenFiles(this.machine.instance.module.FS)
  }

  checkpoint(earlier?: unknown): Checkpoint | null {
    if (!this.hasCheckpoint()) return null
    const { instance } = this.machine
    const { module } = instance
    const before = earlier as Checkpoint | undefined
    const memory = new SavedMemory(instance, this.machine.memory, before?.memory)
    const files = captureFiles(module.FS, before?.files)
    const references = proxyTableLength(module)
    const packs = this.machine.packs.state
    return { memory, files, packs, references, parts: () => listCheckpointBuffers(memory, files), ...this.ownState() }
  }

  canSave(): boolean {
    return this.hasCheckpoint() && !this.models.isUsed
  }

  save(): SerializedCheckpoint {
    return { interpreter: saveInterpreter(this.machine), lastStack: this.stacks.last, ...this.ownState() }
  }

  async load(state: unknown): Promise<void> {
    const saved = state as SerializedCheckpoint
    await prefetchInterpreterFiles(this.machine, saved.interpreter)
    this.machine.instance.files.rest()
    loadInterpreter(this.machine, saved.interpreter)
    this.stacks.last = saved.lastStack
    this.restoreOwn(saved)
  }

  private ownState(): OwnState {
    const { instance } = this.machine
    return {
      entropy: [...this.entropy],
      unread: instance.random.unread,
      steps: this.steps,
      uptime: this.uptime,
      processorTime: this.processor.total,
      exited: this.exited,
      isByChance: this.chance.look(this.entropy, instance.module.HEAPU8),
      limits: {
        memory: instance.heap.limit,
        allowed: this.allowed,
        disk: instance.files.free,
        umask: instance.files.umask,
      },
      volumes: this.volumes.known(),
      models: this.models.sessions,
    }
  }

  takesBack(checkpoint: unknown): boolean {
    return !isOversized(this.machine.instance.module.HEAPU8.length, (checkpoint as Checkpoint).memory.size)
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as Checkpoint
    const { instance } = this.machine
    this.stacks.forget(this.machine.abandoned)
    instance.files.rest()
    growProxyTable(instance.module, saved.references)
    this.machine.packs.restore(saved.packs)
    saved.memory.putBack(instance)
    restoreFiles(instance.module.FS, saved.files)
    this.restoreOwn(saved)
  }

  private restoreOwn(saved: OwnState): void {
    const { instance } = this.machine
    Object.assign(instance.heap, { limit: saved.limits.memory, isOver: false })
    this.allowed = saved.limits.allowed
    instance.files.free = saved.limits.disk
    instance.files.umask = saved.limits.umask
    this.entropy.splice(0, 4, ...saved.entropy)
    instance.random.unread = saved.unread
    if (saved.isByChance) this.chance.isUsed = true
    else this.chance.deal(this.entropy, instance.module.HEAPU8)
    this.volumes.restore(saved.volumes)
    this.models.restore(saved.models)
    instance.files.watch(this.readOnly, this.synced)
    this.steps = saved.steps
    this.uptime = saved.uptime
    this.processor.total = saved.processorTime
    this.exited = saved.exited
    this.outputs = []
  }

  /**
   * Forks: takes the memory of `parent` between two of its steps, and shares its files. The parent's stacks stay
   * behind. 'unfit': this interpreter has run something that keeps it from being a copy, and another one has to be taken.
   * 'lacking': the parent has loaded compiled code that no other interpreter has.
   */
  becomeCopyOf(parent: PyodideProcess): 'copied' | 'unfit' | 'lacking' {
    const [{ instance, packs }, from] = [this.machine, parent.machine.instance]
    if (this.broken || isOversized(instance.module.HEAPU8.length, from.heap.size)) return 'unfit'
    const links = copyLinks(from.module, instance.module, this.pool.snapshot?.tablePlaces ?? 0)
    // The pool would hand out the same machine again.
    this.broken = links === 'taken'
    if (links !== 'copied') return links === 'taken' ? 'unfit' : links
    this.stacks.forget(this.machine.abandoned)
    this.stacks.last = parent.stacks.last
    growProxyTable(instance.module, proxyTableLength(from.module))
    this.unshareFiles?.()
    this.unshareFiles = shareFiles(from.module.FS, instance.module.FS)
    packs.ownerOfFiles = parent.machine.packs.ownerOfFiles
    packs.restore(parent.machine.packs.state)
    copyMemory(from, instance)
    const seed = new Uint32Array(4)
    fillEntropy(parent.entropy, new Uint8Array(seed.buffer))
    const entropy = [...seed] as EntropyState
    this.restoreOwn({ ...parent.ownState(), entropy, unread: new Uint8Array(), steps: 0, processorTime: 0 })
    return 'copied'
  }

  /** Returns what other processes have done to this one's files and devices since its last step. */
  changesOfOthers(): Pick<StepResult, 'outputs' | 'wrote'> {
    const outputs = [...this.outputs.splice(0), ...this.written()]
    return { outputs, ...(this.spec.sharesFiles && this.volumes.hasChanged ? { wrote: true } : {}) }
  }

  leave(): PersistedFiles {
    return collectPersistedFiles(
      this.machine.instance.module.FS,
      (this.spec.volumes ?? []).map(({ target }) => target),
    )
  }

  files(): FileViews {
    return viewFiles(this.machine.instance.module.FS)
  }

  kill(): void {
    this.exited = true
    if (this.released) return
    this.released = true
    // The state of a trapped interpreter is unknown, so it is not returned to the pool.
    if (this.broken) {
      if (this.stacks.parked > 0) this.stacks.abandon(this.machine.abandoned)
      this.pool.discard(this.machine)
      return
    }
    this.stacks.forget(this.machine.abandoned)
    this.machine.instance.files.rest()
    this.unshareFiles?.()
    this.machine.packs.ownerOfFiles = this.machine.instance
    this.forgetProxies()
    this.pool.give(this.machine)
  }

  /**
   * [F24] Sets the limits in bytes for total memory and for further disk space; null: no special limit. `container`:
   * the memory limit of the container.
   */
  private limit(memory: number | null, disk: number | null, container?: number): void {
    const { heap, files } = this.machine.instance
    const { memory: most, kills } = this.options.limits
    Object.assign(heap, { limit: Math.min(memory ?? Infinity, most), isOver: false })
    this.allowed =
      kills && (memory === null || memory >= most || container !== undefined)
        ? Math.min(container ?? Infinity, most)
        : null
    files.free = disk ?? Infinity
  }

  private overMemory(): string {
    const allowed = this.allowed ?? Infinity
    return overMemoryText(allowed, allowed < this.options.limits.memory, this.spec.inPod)
  }

  private isOverMemory(): boolean {
    return this.machine.instance.heap.isOver && this.allowed !== null
  }

  private readonly call = async (request: string): Promise<string> => {
    this.platform.rest()
    // Each request renews the program's budget, so a program that ignores everything could go on for ever.
    if (++this.calls > (this.options.limits.calls ?? Infinity)) this.trap()
    // Nobody may hear of what follows from a missing file. The process is replayed instead.
    if (this.missed) this.trap()
    return this.missed ? '' : await this.options.call!(request)
  }

  // -- crossing into Python
  // --------------------------------------------------------------------------------------------
  private enter(now: Ns): void {
    this.now = now
    this.processor.renew()
    this.platform.set(this.spec.epoch + now / 1e6 + this.wallOffset, now / 1e6 + this.uptime * 1000)
    this.platform.entropy((bytes) => fillEntropy(this.entropy, bytes))
  }

  private deliver(input: Exclude<ProcessInput, { kind: 'start' }>): void {
    const { entry } = this.machine
    switch (input.kind) {
      case 'data':
        entry.on_data(input.fd, this.handed(input.bytes))
        break
      case 'file':
        this.volumes.take(input.path, input.bytes)
        break
      case 'limit':
        this.limit(input.memory, input.disk, input.container)
        break
      case 'signal':
        this.signal(input.signal)
        break
      case 'observe':
        this.isObserved = true
        withoutParkedFrames(this.machine.instance.module, () => entry.on_observe())
        break
      default:
        passToPython(entry, input)
    }
  }

  /**
   * [P31] Linux drops a signal for process 1 unless that has a handler for it. A program that is stopped in its very
   * first step has had no chance to install one, and ends.
   */
  private signal(signal: Signal): void {
    const isInit = !this.spec.hasInit && !hasRunner(this.spec.argv) && this.steps > 1
    if (this.machine.entry.on_signal(SIGNALS[signal], isInit, this.spec.inPod === true)) return
    this.outputs.push({ kind: 'problem', code: 'signal', message: ignoredSignalText(signal, this.spec.inPod) })
  }

  /**
   * Puts data where Python reads it, if it is short enough, and returns what to pass: its length, which costs far less
   * than the data itself.
   */
  private handed(bytes: Uint8Array): Uint8Array | number {
    if (bytes.length > INBOX) return bytes
    this.machine.instance.module.HEAPU8.set(bytes, this.inbox)
    return bytes.length
  }

  private readonly emit = (kind: string, number: number, payload: unknown, length = 0): void => {
    if (kind === 'umask') {
      this.machine.instance.files.umask = number
      return
    }
    if (kind === 'chance') {
      this.chance.isUsed = true
      return
    }
    if (kind === 'recorded') {
      this.outputs.push(this.belong({ kind, interpreter: this.number, note: String(payload) }))
      return
    }
    const output: ProcessOutput =
      kind === 'send'
        ? {
            kind,
            fd: number,
            bytes: this.machine.instance.module.HEAPU8.slice(payload as number, (payload as number) + length),
          }
        : toOutput(kind, number, payload)
    if (output.kind === 'send' || output.kind === 'connect' || output.kind === 'worked') this.belong(output)
    if (output.kind === 'observed') this.belong(output)
    if (output.kind === 'exit') this.exited = true
    this.outputs.push(output)
  }

  /**
   * Adds synced files to the outputs at once, so that they keep their place among the step's other outputs. A process
   * can be killed right after a sync (SPEC F17).
   */
  private readonly synced = (): void => {
    const written = this.written()
    if (this.isObserved && written.length > 0) this.outputs.push({ kind: 'observed', text: '{"kind":"sync"}' })
    this.outputs.push(...written)
  }

  private written(): ProcessOutput[] {
    return this.volumes
      .changes()
      .map(([path, bytes], i, { length }) => ({ kind: 'file', path, bytes, ...(i + 1 < length ? { more: true } : {}) }))
  }

  private print(stream: 'stdout' | 'stderr', bytes: Uint8Array): void {
    this.processor.print()
    const text = decoder.decode(bytes)
    const last = this.outputs.at(-1)
    // print() writes its text and its newline separately.
    if (last?.kind === stream) {
      last.text += text
      // If the program worked on two requests while it printed, the text belongs to neither.
      if (!isSameWork(last.work, this.workReader?.work)) delete last.work
    } else this.outputs.push(this.belong({ kind: stream, text }))
  }

  /** Adds to an output what the program was working on. */
  private belong<T extends ProcessOutput & { work?: Work }>(output: T): T {
    const work = this.workReader?.work
    if (work !== undefined) output.work = work
    return output
  }

  private result(deadline: number): StepResult {
    this.platform.rest()
    // Other changed files come after the synced ones but before everything else, because nothing follows the exit of a
    // process.
    const lasting = this.outputs.findLastIndex(({ kind }) => kind === 'file') + 1
    const outputs = [...this.outputs.slice(0, lasting), ...this.written(), ...this.outputs.slice(lasting)]
    this.outputs = []
    const isByChance = this.chance.look(this.entropy, this.machine.instance.module.HEAPU8)
    const read = this.options.tellsReads ? this.machine.instance.files.takeRead() : []
    return {
      outputs,
      ...(read.length > 0 && { read }),
      deadline: this.exited || deadline < 0 ? null : deadline,
      ticks: this.processor.stepTicks,
      ...(this.processor.chargedTicks > 0 && { chargedTicks: this.processor.chargedTicks }),
      ...(this.spec.sharesFiles && this.volumes.hasChanged ? { wrote: true } : {}),
      ...(isByChance ? {} : { leavesNothingToChance: true }),
    }
  }

  // -- programs that do not come back
  // ----------------------------------------------------------------------------------
  private tick(inC: boolean): boolean {
    const { processor } = this
    const { ticks, neverSpins } = this.options.limits
    processor.tick(inC)
    if (processor.work > ticks + LAST_WORDS) this.trap()
    // The judge is not checked for spinning: its clock is the world's, which stands still while it computes.
    const maySpin = !this.options.call && !neverSpins && this.stacks.host.switches
    return processor.isOver(ticks) || (maySpin && processor.interruptSpin())
  }

  /** Ends a program that ignores its interruption: removes its functions, so that the next call traps. */
  private trap(): void {
    this.broken = true
    removeFunctions(this.machine.instance.module)
  }

  /** The program has seen an ImportError or a MemoryError that was not its fault, so its results are invalid. */
  private get machineFailure(): Error | null {
    return this.machine.instance.heap.wasRefused ? outOfMemory() : this.stacks.failedDownload
  }

  private fatal(error: unknown): StepResult {
    const failure = this.machineFailure ?? toMachineFailure(error)
    if (failure) {
      this.broken = true
      throw failure
    }
    this.fail(error)
    return this.result(-1)
  }

  private fail(error: unknown): void {
    const swallowed = this.broken
    this.broken = true
    if (this.exited) return
    const detail = swallowed
      ? 'ran too long without coming back to its event loop, and ignored the interruption'
      : explainFailure(error)
    this.tellEnd(swallowed ? 'stuck' : 'interpreter', detail)
  }

  private tellEnd(code: string, detail: string): void {
    this.exited = true
    this.outputs.push(
      { kind: 'problem', code, message: detail },
      { kind: 'exit', code: 137, cause: 'limit', detail, ...(code === 'memory' && { outOfMemory: true }) },
    )
  }
}
