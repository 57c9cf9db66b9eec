import type { AbandonedStacks } from './abandoned-stacks.ts'
import type { FilesCheckpoint } from './filesystem.ts'
import type { PyCallable } from './image.ts'
import type { Instance } from './instance.ts'
import type { MemoryImage } from './memory-image.ts'
import type { Packs } from './packs.ts'
import type { Imported } from './snapshot-extension.ts'

/** The entry points of python/faultline/program/entry_points.py. */
export interface EntryPoints {
  prime_proxy_table: PyCallable
  attach: PyCallable
  launch: PyCallable
  on_connected: PyCallable
  on_connect_failed: PyCallable
  on_accepted: PyCallable
  on_data: PyCallable
  on_eof: PyCallable
  on_reset: PyCallable
  on_drained: PyCallable
  on_resolved: PyCallable
  on_signal: PyCallable
  on_eval: PyCallable
  on_call_errors: PyCallable
  on_switches: PyCallable
  on_observe: PyCallable
  on_breakpoints: PyCallable
  begin: PyCallable
  next_segment: PyCallable
  run: PyCallable
  deadline: PyCallable
  collect: PyCallable
  work_address: PyCallable
  inbox_address: PyCallable
  zone_address: PyCallable
}

/** An interpreter that is ready to become a process. */
export interface Machine {
  instance: Instance
  entry: EntryPoints
  packs: Packs
  abandoned: AbandonedStacks
  /** The files of a machine on which no program has run. */
  files: FilesCheckpoint
  /** The image from which its memory was restored for the current program; null if it started without one. */
  memory: MemoryImage | null
  /** Set if that is an import image. */
  imported?: Imported | undefined
  /** A program has run on the machine, and its memory has not been cleared. */
  isUsed: boolean
}
