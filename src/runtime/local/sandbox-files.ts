import type { Archive } from '../../process/archive-pieces.ts'
import type { ImageManifest } from '../../process/image.ts'
import { blobArchive } from './blob-archive.ts'
import { unpack } from './unpack.ts'
import { machineFailure } from '../../contract/machine-failure.ts'

/**
 * The page's messages before the engine is ready: the files of the sandbox, one by one, and whether somebody is
 * waiting.
 */
type PartMessage =
  | { type: 'manifest'; manifest: ImageManifest }
  | { type: 'part'; name: string; blob: Blob }
  /** The next chunk of the packed files; null at their end. `isWanted`: the page would store them unpacked. */
  | { type: 'packed'; bytes: Uint8Array | null; isWanted?: boolean }
  /** A part that could not be fetched. It may be requested again. */
  | { type: 'lost'; name: string; reason: string }
  | { type: 'hurry' }

/** [K50] A file that the engine has unpacked, for the page to store. */
export interface UnpackedMessage {
  type: 'unpacked'
  name: string
  blob: Blob
}

/** Only workers have it. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer }

const SNAPSHOT = 'snapshot'

/** The files of the sandbox by name. Each can be awaited. */
export class SandboxFileStore {
  readonly #here = new Map<string, PromiseWithResolvers<Blob | Uint8Array<ArrayBuffer>>>()
  readonly #manifest = Promise.withResolvers<ImageManifest>()
  readonly #begun = Promise.withResolvers<Uint8Array<ArrayBuffer>>()
  #packed: ReadableStreamDefaultController<Uint8Array> | null = null
  #unpacking: Promise<void> | null = null
  readonly #unpacked = new Map<string, Uint8Array<ArrayBuffer>>()
  #isWanted = false
  #hasKeptSnapshot = false
  hurried = false

  get manifest(): Promise<ImageManifest> {
    return this.#manifest.promise
  }

  /** Handles a message. Returns false if it is not one of these. */
  take(message: PartMessage | { type: string }): boolean {
    if (message.type === 'manifest') {
      const { manifest } = message as Extract<PartMessage, { type: 'manifest' }>
      this.#manifest.resolve(manifest)
    } else if (message.type === 'part') {
      const { name, blob } = message as Extract<PartMessage, { type: 'part' }>
      // A snapshot that comes before the packed files is this browser's own, and takes the place of theirs.
      if (name === SNAPSHOT) this.#hasKeptSnapshot = true
      this.#part(name).resolve(blob)
    } else if (message.type === 'lost') {
      const { name, reason } = message as Extract<PartMessage, { type: 'lost' }>
      const part = this.#part(name)
      // A file that the site was built without is like a package that is not installed.
      void this.manifest.then(({ optional }) => {
        const isLeftOut = optional.some(({ path, leftOut }) => path === name && leftOut !== undefined)
        part.reject(isLeftOut ? new Error(reason) : machineFailure(reason))
      })
      this.#here.delete(name)
    } else if (message.type === 'packed') this.#unpack(message as Extract<PartMessage, { type: 'packed' }>)
    else if (message.type === 'hurry') this.hurried = true
    else return false
    return true
  }

  async bytes(name: string): Promise<Uint8Array<ArrayBuffer>> {
    const part = await this.#part(name).promise
    return part instanceof Blob ? new Uint8Array(await part.arrayBuffer()) : part
  }

  /** Like `bytes`, for a file that is read only once. It is not kept. */
  async consume(name: string): Promise<Uint8Array<ArrayBuffer>> {
    const bytes = await this.bytes(name)
    this.#here.delete(name)
    return bytes
  }

  /** Like `bytes`, but this thread gets a copy only of what is read. */
  async archive(name: string): Promise<Archive> {
    const part = await this.#part(name).promise
    return part instanceof Blob
      ? blobArchive(
          part.size,
          (from, to) => new Uint8Array(new FileReaderSync().readAsArrayBuffer(part.slice(from, to))),
        )
      : part
  }

  /** The snapshot, and a promise for its pages: a packed snapshot is available before they have arrived. */
  async snapshot(): Promise<{ bytes: Uint8Array<ArrayBuffer>; arriving: Promise<void> }> {
    const whole = this.consume(SNAPSHOT)
    const bytes = await Promise.race([this.#begun.promise, whole])
    return { bytes, arriving: whole.then(() => {}) }
  }

  async module(name: string): Promise<Record<string, unknown>> {
    const source = new Blob([await this.#part(name).promise], { type: 'text/javascript' })
    return import(/* @vite-ignore */ URL.createObjectURL(source)) as Promise<Record<string, unknown>>
  }

  /**
   * [K43] Frees the decoder's dictionary, which is as large as all packed files, once they have been unpacked. Then it
   * gives the files to the page, so that no later engine has to unpack them.
   */
  async finishUnpacking(collectGarbage: () => void, post: (message: UnpackedMessage) => void): Promise<void> {
    await this.#unpacking?.then(collectGarbage)
    if (this.#isWanted)
      for (const [name, bytes] of this.#unpacked) post({ type: 'unpacked', name, blob: new Blob([bytes]) })
    this.#unpacked.clear()
  }

  #unpack({ bytes, isWanted = false }: Extract<PartMessage, { type: 'packed' }>): void {
    this.#isWanted = isWanted
    if (!this.#packed) {
      const stream = new ReadableStream<Uint8Array>({
        start: (controller) => {
          this.#packed = controller
        },
      })
      this.#unpacking = this.manifest
        .then((manifest) =>
          unpack(
            stream,
            manifest,
            (name, whole) => {
              if (name === SNAPSHOT && this.#hasKeptSnapshot) return
              this.#unpacked.set(name, whole)
              this.#part(name).resolve(whole)
            },
            (_name, begun) => {
              if (!this.#hasKeptSnapshot) this.#begun.resolve(begun)
            },
          ),
        )
        .catch((error: unknown) => {
          for (const part of this.#here.values()) part.reject(error)
        })
    }
    if (bytes) this.#packed!.enqueue(bytes)
    else this.#packed!.close()
  }

  #part(name: string): PromiseWithResolvers<Blob | Uint8Array<ArrayBuffer>> {
    let part = this.#here.get(name)
    if (!part) this.#here.set(name, (part = Promise.withResolvers()))
    return part
  }
}
