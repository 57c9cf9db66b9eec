import type { EmscriptenFS, FsNode } from './image.ts'

/** How many bytes are drawn at once. Emscripten draws as many, and hands them out backwards too. */
const BATCH = 1024

const EMPTY: Uint8Array = new Uint8Array()

/** The part of Emscripten's file system that only this file uses. */
interface Devices {
  getDevice(number: number): Pick<FsNode, 'stream_ops'>
}

/**
 * /dev/random and /dev/urandom, from which SQLite seeds itself. Emscripten keeps their unread bytes in a closure, where
 * they would be missing from checkpoints, and left for the interpreter's next process (SPEC T3).
 */
export class RandomDevice {
  /** Bytes that have been drawn from the process's entropy, but not read yet. They are never changed in place. */
  unread = EMPTY

  constructor(FS: EmscriptenFS) {
    for (const path of ['/dev/random', '/dev/urandom']) {
      const device = (FS as unknown as Devices).getDevice(FS.lookupPath(path).node.rdev)
      device.stream_ops.read = (_stream, buffer, offset, length) => this.#read(buffer, offset, length)
    }
  }

  clear(): void {
    this.unread = EMPTY
  }

  #read(buffer: Uint8Array, offset: number, length: number): number {
    for (let done = 0; done < length;) {
      if (this.unread.length === 0) this.unread = crypto.getRandomValues(new Uint8Array(BATCH)).reverse()
      const part = this.unread.subarray(0, length - done)
      buffer.set(part, offset + done)
      this.unread = this.unread.subarray(part.length)
      done += part.length
    }
    return length
  }
}
