import type { Exit } from './system-calls.ts'
import { compileInvokers, type CompiledInvokers, type SetjmpExports } from './setjmp.ts'

/** The program: PostgreSQL compiled to WebAssembly (tools/sandbox/postgres-program.ts). */
export interface Program {
  module: WebAssembly.Module
  needed: WebAssembly.ModuleImportDescriptor[]
  invokers: CompiledInvokers
}

export function compileProgram(module: WebAssembly.Module): Program {
  const needed = WebAssembly.Module.imports(module)
  return {
    module,
    needed,
    invokers: compileInvokers(needed.map(({ name }) => name).filter((name) => name.startsWith('invoke_'))),
  }
}

/**
 * Variables of the program that it does not export, by their addresses. tools/sandbox/postgres-program.ts has the
 * version to which they belong.
 */
export const VARIABLE = {
  IsPostmasterEnvironment: 2943500,
  IsUnderPostmaster: 2943501,
  MyClientSocket: 2943576,
  MyPMChildSlot: 2943616,
  // How many functions a process calls at its end: those of its postmaster are none of its business.
  on_proc_exit_index: 2864048,
  before_shmem_exit_index: 2863380,
  on_shmem_exit_index: 2863712,
  PostmasterPid: 2943496,
  QueryCancelHoldoffCount: 2943456,
  sendReadyForQuery: 3032949,
  DoingCommandRead: 2871324,
  catchupInterruptPending: 2864612,
  notifyInterruptPending: 2844144,
  max_stack_depth_bytes: 2743404,
  postgresmain_sigjmp_buf: 3032960,
  shmem_exit_inprogress: 2863377,
  // Points to where the process shows what it waits for: pg_stat_activity reads that.
  my_wait_event_info: 2657840,
} as const

/** struct Latch: is_set, maybe_sleeping, is_shared, owner_pid. */
export const LATCH_OWNER = 12
/** What a shared memory segment begins with (PGShmemMagic), and where its size is. */
export const SEGMENT = { magic: 679834894, size: 8 }
/** The types of process (BackendType). */
export const BACKEND = 1

/** The codes with which PGlite's changes to PostgreSQL give control back. */
export const STATUS = {
  /** The process has started and can take commands. */
  ready: 99,
  /** An error has ended the command. `PostgresMainLongJmp` cleans up. */
  error: 100,
} satisfies Record<string, Exit['status']>

export const SIGNAL = { SIGHUP: 1, SIGINT: 2, SIGUSR1: 10, SIGTERM: 15 } as const

export interface ProgramExports extends SetjmpExports {
  [name: string]: WebAssembly.ExportValue
  __wasm_call_ctors(): void
  __main_argc_argv(count: number, args: number): number
  __stack_pointer: WebAssembly.Global
  malloc(size: number): number
  emscripten_builtin_memalign(alignment: number, size: number): number
  __errno_location(): number
  __dl_seterr(message: number, rest: number): void
  _emscripten_timeout(which: number, now: number): void
  pgl_setPGliteActive(active: number): number
  pgl_set_rw_cbs(read: number, write: number): void
  pgl_startPGlite(): void
  pgl_pq_flush(): void
  pq_buffer_remaining_data(): number
  PostgresMainLoopOnce(): void
  PostgresMainLongJmp(): void
  PostgresSendReadyForQueryIfNecessary(): void
  ProcessInterrupts(): void
  check_stack_depth(): void
  PG_exception_stack: WebAssembly.Global
  error_context_stack: WebAssembly.Global
  MyLatch: WebAssembly.Global
  ConfigReloadPending: WebAssembly.Global
  MyProcPid: WebAssembly.Global
  MyBackendType: WebAssembly.Global
  InterruptPending: WebAssembly.Global
  // The rest is exported by tools/sandbox/postgres-program.ts.
  BackendMain(data: number, length: number): void
  InitProcess(data: number, length: number): void
  InitProcessGlobals(): void
  PostgresMain(database: number, user: number): void
  ProcessNotifyInterrupt(flush: number): void
  ProcessCatchupInterrupt(): void
  CreateCheckPoint(flags: number): number
  load_hba(): number
  pq_endmsgread(): void
  load_ident(): number
  raise(signal: number): number
  proc_exit(code: number): void
}
