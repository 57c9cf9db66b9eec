import { COMPILED, IMAGE, LOCATING, PROGRAM } from './places.ts'

/** Heap size (MB) for everything outside Python: the log, the brokers' messages. */
export const HEAP = 2048

/**
 * With this flag, the optimising compiler takes a third less time over Python's interpreter, and its code is just as
 * fast. An engine that does not know the flag would not start, and the package also runs on other versions of Node than
 * the project's.
 */
const [COMPILER, NO_FEEDBACK] = process.version.startsWith('v26.')
  ? [['--no-wasm-inlining-call-indirect'], ['--no-wasm-inlining']]
  : [[], []]

/**
 * For a process that lives only seconds: optimises only functions that have run for one of them, because for others it
 * would not pay. Functions do not count their calls for the optimising compiler, which would take a twentieth of the
 * time. Garbage is collected only when there is a lot of it.
 */
export const SHORT_LIVED_FLAGS = ['--wasm-tiering-budget=2147483647', '--initial-old-space-size=1024', ...NO_FEEDBACK]

/** `process.permission.drop` came with Node 26.3, and the package also runs on earlier versions. */
const [MAJOR = 0, MINOR = 0] = process.versions.node.split('.').map(Number)
export const CAN_DROP = MAJOR > 26 || (MAJOR === 26 && MINOR >= 3)

/** Threads and checks need JSPI, which earlier releases of Node 24 have only behind a flag. */
export const NEEDS_JSPI_FLAG = MAJOR === 24

/** The command runs the code in this cache, so a sandbox gets it only if it can give up the right to write there. */
const CACHE = CAN_DROP ? COMPILED : null

/**
 * The permissions of the sandbox's process. It may read the sandbox image. Until it has started, it may also read the
 * program, and cache the code that Node compiles from it. It may not make code from strings.
 */
export const FLAGS = [
  '--disallow-code-generation-from-strings',
  '--permission',
  ...[IMAGE, ...PROGRAM].map((place) => `--allow-fs-read=${place}`),
  ...(CACHE === null ? [] : [`--allow-fs-read=${CACHE}`, `--allow-fs-write=${CACHE}`]),
  '--disable-warning=ExperimentalWarning',
  `--max-old-space-size=${HEAP}`,
  // Larger spaces for young objects would take about 100 MB more, and save next to no time.
  '--max-semi-space-size=16',
  ...COMPILER,
  ...(NEEDS_JSPI_FLAG ? ['--experimental-wasm-jspi'] : []),
]

/**
 * Makes glibc return each large block to the system when it is freed. By default, it raises this threshold up to 32 MB,
 * and keeps the gaps that smaller blocks leave in its heap.
 */
const ALLOCATOR = { MALLOC_MMAP_THRESHOLD_: String(128 * 1024) }

/**
 * Passes none of the command's own environment, which may hold the user's secrets. Sets Node's compile cache from the
 * start, because a single uncached file would load Node's TypeScript compiler.
 */
export const ENVIRONMENT = { ...LOCATING, ...ALLOCATOR, ...(CACHE === null ? {} : { NODE_COMPILE_CACHE: CACHE }) }
