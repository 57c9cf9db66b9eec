import { pickPackageLock } from '../../../authoring/editing/editor-files.ts'
import { CheckMemory } from '../../../authoring/incremental-checks.ts'
import type { LessonHost } from '../../../authoring/lesson-host.ts'
import { getFileText, type FileEdits } from '../../../contract/files.ts'
import type { SandboxRuntime } from '../../../contract/runtime.ts'
import type { ParsedDraft } from './read-draft.ts'
import type { PlaygroundPorts } from '../../playground/stores/ports.ts'

/** A sandbox that has had nothing to do for this long (ms) gives its memory back. */
const IDLE_MS = 120_000

/** Runs a draft's checks in a sandbox of their own, so that the author's lab goes on undisturbed. */
export class Prover {
  readonly memory = new CheckMemory()
  readonly #ports: PlaygroundPorts
  readonly #write: (edits: FileEdits) => void
  #sandbox: SandboxRuntime | undefined
  #queue: Promise<unknown> = Promise.resolve()
  #cancelIdle = (): void => {}

  constructor(ports: PlaygroundPorts, write: (edits: FileEdits) => void) {
    this.#ports = ports
    this.#write = write
  }

  /** Once `signal` is aborted, the host writes nothing more, and work that has not begun never settles. */
  async hostFor({ draft, loaded }: ParsedDraft, signal: AbortSignal): Promise<LessonHost> {
    const { worldOf = '' } = loaded
    const write = async (path: string, text: string | null): Promise<void> => {
      if (!signal.aborted) this.#write({ [path]: text })
    }
    this.memory.world = worldOf
    return {
      id: 'draft',
      world: (await this.#ports.loadWorld(worldOf)) ?? null,
      pathOf: (file) => file,
      read: async (path) => getFileText(draft, path) ?? '',
      readAll: async () => draft,
      load: async () => loaded,
      write,
      remove: (path) => write(path, null),
      withPackages: async (files, lab) =>
        (await this.#ports.readLab({ ...files, ...pickPackageLock(draft) })).lab ?? lab,
      inSandbox: (task) =>
        new Promise((resolve, reject) => {
          this.#queue = this.#queue.then(() => (signal.aborted ? undefined : this.#run(task).then(resolve, reject)))
        }),
    }
  }

  async #run<T>(task: (runtime: SandboxRuntime) => Promise<T>): Promise<T> {
    this.#cancelIdle()
    try {
      return await task((this.#sandbox ??= this.#ports.verifier!.newSandbox()))
    } finally {
      this.#cancelIdle = this.#ports.timers.after(IDLE_MS, () => this.release())
    }
  }

  release(): void {
    this.#cancelIdle()
    this.#sandbox?.dispose()
    this.#sandbox = undefined
  }
}
