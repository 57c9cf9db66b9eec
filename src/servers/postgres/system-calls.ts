import { cloneDiskNode, DiskError, ERRNO, isFolder, type Disk, type File, type Node } from './disk.ts'

/** What a process of the server knows of its machine, besides its memory. */
export interface Machine {
  disk: Disk
  /** Whether a file may grow to this size. */
  admits(path: string, file: File, size: number): boolean
  env: Record<string, string>
  /** Milliseconds since 1970, by the process's own clock. */
  wall(): number
  /** Nanoseconds that have passed since the machine's start. */
  passed(): number
  random(into: Uint8Array): void
  /** What it writes to its standard error: the log. */
  print(text: string): void
  setTimer(which: number, ms: number): void
}

/** An open file. `dup` makes several numbers share one. */
export interface FileDescription {
  node: Node
  path: string
  at: number
  flags: number
  names?: string[]
}

/** The program has ended, or gives control back (PGlite uses certain codes for that). */
export class Exit extends Error {
  readonly status: number
  constructor(status: number) {
    super(`exit ${status}`)
    this.status = status
  }
}

/** Flags of open(), as Emscripten defines them. */
const WRITABLE = 3,
  CREATE = 0o100,
  EXCLUSIVE = 0o200,
  TRUNCATE = 0o1000,
  APPEND = 0o2000
const HERE = -100
const FILE_MODE = 0o100600,
  FOLDER_MODE = 0o40700
const STDERR = 2
const PAGE = 65536
const MAX_MEMORY = 0x80000000
const OK = 0

export interface SystemExports {
  memory: WebAssembly.Memory
  emscripten_builtin_memalign(alignment: number, size: number): number
  __indirect_function_table: WebAssembly.Table
}

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** The system calls that the program imports from Emscripten, over the server's own disk, clock and randomness. */
export class SystemCalls {
  readonly machine: Machine
  readonly memory: WebAssembly.Memory
  readonly open: (FileDescription | undefined)[] = []
  folder = '/'
  /** Mapped memory: [from, to). */
  readonly mapped: [number, number][] = []
  exports!: SystemExports
  #bytes = new Uint8Array(0)
  #view = new DataView(new ArrayBuffer(0))

  constructor(machine: Machine, memory: WebAssembly.Memory) {
    this.machine = machine
    this.memory = memory
    for (let fd = 0; fd <= STDERR; fd++)
      this.open.push({
        node: { id: 0, bytes: new Uint8Array(0), size: 0, shared: false, changed: 0 },
        path: '/dev/null',
        at: 0,
        flags: 2,
      })
  }

  /** The open files, without the standard streams. Folders are only open while they are read. */
  openFiles(): { fd: number; path: string; at: number; flags: number }[] {
    return this.open.flatMap((open, fd) =>
      open && fd > STDERR && !isFolder(open.node) ? [{ fd, path: open.path, at: open.at, flags: open.flags }] : [],
    )
  }
  reopen(fd: number, { path, at, flags }: { path: string; at: number; flags: number }): void {
    this.open[fd] = { node: this.machine.disk.get(path), path, at, flags }
  }

  /** The open files on a copy of the disk. Some are no longer in any folder. */
  openOn(copied: Map<Node, Node>): (FileDescription | undefined)[] {
    return copyOpen(this.open, copied)
  }
  openAgain(open: readonly (FileDescription | undefined)[], copied: Map<Node, Node>): void {
    this.open.splice(0, this.open.length, ...copyOpen(open, copied))
  }

  /** The memory as it is now: a view ends when the memory grows. */
  get bytes(): Uint8Array {
    if (this.#bytes.buffer !== this.memory.buffer) {
      this.#bytes = new Uint8Array(this.memory.buffer)
      this.#view = new DataView(this.memory.buffer)
    }
    return this.#bytes
  }
  get view(): DataView {
    return this.bytes && this.#view
  }

  text(at: number): string {
    const { bytes } = this
    return decoder.decode(bytes.slice(at, bytes.indexOf(0, at)))
  }
  putText(at: number, text: string): number {
    const encoded = encoder.encode(`${text}\0`)
    this.bytes.set(encoded, at)
    return encoded.length
  }

  #path(at: number, folder = HERE): string {
    const path = this.text(at)
    if (path.startsWith('/')) return path
    return `${folder === HERE ? this.folder : this.#opened(folder).path}/${path}`
  }
  #opened(fd: number): FileDescription {
    return this.open[fd] ?? refuse('EBADF')
  }
  #file(fd: number): File {
    const { node } = this.#opened(fd)
    return isFolder(node) ? refuse('EISDIR') : node
  }
  /** The open file, if there is room for it to reach this size. */
  #growing(fd: number, size: number): File {
    const file = this.#file(fd)
    return size <= file.size || this.machine.admits(this.#opened(fd).path, file, size) ? file : refuse('ENOSPC')
  }
  #add(open: FileDescription, least = 3): number {
    let fd = least
    while (this.open[fd]) fd++
    this.open[fd] = open
    return fd
  }

  #stat(node: Node, at: number): number {
    const { view } = this,
      isDir = isFolder(node)
    this.bytes.fill(0, at, at + 96)
    view.setUint32(at, 1, true)
    view.setUint32(at + 4, isDir ? FOLDER_MODE : FILE_MODE, true)
    view.setUint32(at + 8, 1, true)
    view.setBigInt64(at + 24, BigInt(isDir ? 4096 : node.size), true)
    view.setInt32(at + 32, 4096, true)
    view.setInt32(at + 36, isDir ? 8 : Math.ceil(node.size / 512), true)
    for (const time of [40, 56, 72]) view.setBigInt64(at + time, BigInt(Math.floor(node.changed / 1000)), true)
    view.setBigInt64(at + 88, BigInt(node.id), true)
    return OK
  }

  #readInto(file: File, vectors: number, count: number, from: number): number {
    let done = 0
    for (let i = 0; i < count; i++) {
      const at = this.view.getUint32(vectors + 8 * i, true),
        length = this.view.getUint32(vectors + 8 * i + 4, true)
      const read = this.machine.disk.read(file, from + done, this.bytes.subarray(at, at + length))
      done += read
      if (read < length) break
    }
    return done
  }
  #writeFrom(fd: number, vectors: number, count: number, to: number): number {
    let done = 0
    for (let i = 0; i < count; i++) {
      const at = this.view.getUint32(vectors + 8 * i, true),
        length = this.view.getUint32(vectors + 8 * i + 4, true)
      if (length > 0)
        done += this.machine.disk.write(
          this.#growing(fd, to + done + length),
          to + done,
          this.bytes.subarray(at, at + length),
        )
    }
    return done
  }

  #environment(): string[] {
    return Object.entries(this.machine.env).map(([name, value]) => `${name}=${value}`)
  }

  /** Returns 0 or more, or a negative error number, as Linux does. */
  readonly env: Record<string, (...args: never[]) => unknown> = {
    __syscall_openat: (folder: number, name: number, flags: number, rest: number) => {
      const path = this.#path(name, folder),
        { disk } = this.machine
      void rest
      if (path === '/dev/urandom' || path === '/dev/random')
        return this.#add({
          node: { id: 0, bytes: new Uint8Array(0), size: 0, shared: false, changed: 0 },
          path,
          at: 0,
          flags,
        })
      let node = disk.find(path)
      if (node && flags & CREATE && flags & EXCLUSIVE) refuse('EEXIST')
      if (!node) node = flags & CREATE ? disk.create(path) : refuse('ENOENT')
      if (isFolder(node) && flags & WRITABLE) refuse('EISDIR')
      if (flags & TRUNCATE && !isFolder(node)) disk.resize(node, 0)
      return this.#add({ node, path, at: 0, flags })
    },
    __syscall_dup: (fd: number) => this.#add(this.#opened(fd), 0),
    __syscall_dup3: (fd: number, to: number) => {
      this.open[to] = this.#opened(fd)
      return to
    },
    __syscall_fcntl64: (fd: number, command: number, rest: number) => {
      const open = this.#opened(fd)
      if (command === 0) return this.#add(open, this.view.getInt32(rest, true))
      return command === 3 ? open.flags : OK
    },
    __syscall_ioctl: () => -59,
    __syscall_fstat64: (fd: number, at: number) => this.#stat(this.#opened(fd).node, at),
    __syscall_stat64: (path: number, at: number) => this.#stat(this.machine.disk.get(this.#path(path)), at),
    __syscall_lstat64: (path: number, at: number) => this.#stat(this.machine.disk.get(this.#path(path)), at),
    __syscall_newfstatat: (folder: number, path: number, at: number) =>
      this.#stat(this.machine.disk.get(this.#path(path, folder)), at),
    __syscall_faccessat: (folder: number, path: number) => {
      this.machine.disk.get(this.#path(path, folder))
      return OK
    },
    __syscall_chdir: (path: number) => {
      this.folder = this.#path(path)
      return OK
    },
    __syscall_getcwd: (at: number) => this.putText(at, this.folder),
    __syscall_mkdirat: (folder: number, path: number) => {
      this.machine.disk.makeFolder(this.#path(path, folder))
      return OK
    },
    __syscall_rmdir: (path: number) => {
      this.machine.disk.remove(this.#path(path), 'folder')
      return OK
    },
    __syscall_unlinkat: (folder: number, path: number, flags: number) => {
      this.machine.disk.remove(this.#path(path, folder), flags ? 'folder' : 'file')
      return OK
    },
    __syscall_renameat: (from: number, old: number, to: number, path: number) => {
      this.machine.disk.rename(this.#path(old, from), this.#path(path, to))
      return OK
    },
    __syscall_ftruncate64: (fd: number, size: bigint) => {
      this.machine.disk.resize(this.#growing(fd, Number(size)), Number(size))
      return OK
    },
    __syscall_truncate64: (path: number, size: bigint) => {
      const node = this.machine.disk.get(this.#path(path))
      this.machine.disk.resize(isFolder(node) ? refuse('EISDIR') : node, Number(size))
      return OK
    },
    __syscall_fallocate: (fd: number, _mode: number, at: bigint, length: bigint) => {
      const size = Number(at + length),
        file = this.#growing(fd, size)
      if (size > file.size) this.machine.disk.resize(file, size)
      return OK
    },
    __syscall_getdents64: (fd: number, at: number, room: number) => {
      const open = this.#opened(fd),
        { node } = open,
        record = 280
      if (!isFolder(node)) return refuse('ENOTDIR')
      open.names ??= ['.', '..', ...node.children.keys()]
      let written = 0
      for (; open.at < open.names.length && written + record <= room; written += record) {
        const name = open.names[open.at++]!,
          child = node.children.get(name)
        this.view.setBigInt64(at + written, BigInt(child?.id ?? node.id), true)
        this.view.setBigInt64(at + written + 8, BigInt(open.at), true)
        this.view.setUint16(at + written + 16, record, true)
        this.bytes[at + written + 18] = child && !isFolder(child) ? 8 : 4
        this.putText(at + written + 19, name)
      }
      return written
    },
    __syscall_statfs64: (_path: number, _size: number, at: number) => {
      this.bytes.fill(0, at, at + 72)
      this.view.setUint32(at + 4, 4096, true)
      return OK
    },
    __syscall_readlinkat: () => refuse('EINVAL'),
    __syscall_symlinkat: () => refuse('EPERM'),
    __syscall_linkat: () => refuse('EPERM'),
    __syscall_getuid32: () => 999,
    __syscall_geteuid32: () => 999,
    __syscall_getgid32: () => 999,
    __syscall_getegid32: () => 999,
    // PostgreSQL maps only its small table of shared memory segments, which lies at the same address in all of its
    // processes.
    _mmap_js: (
      length: number,
      _protection: number,
      _flags: number,
      fd: number,
      from: bigint,
      allocated: number,
      result: number,
    ) => {
      const at = this.exports.emscripten_builtin_memalign(PAGE, length)
      if (at === 0) return -48
      this.bytes.fill(0, at, at + length)
      this.machine.disk.read(this.#file(fd), Number(from), this.bytes.subarray(at, at + length))
      this.view.setInt32(allocated, 1, true)
      this.view.setUint32(result, at, true)
      this.mapped.push([at, at + length])
      return OK
    },
    _munmap_js: () => OK,
    _tzset_js: (zone: number, daylight: number, standard: number, summer: number) => {
      this.view.setInt32(zone, 0, true)
      this.view.setInt32(daylight, 0, true)
      for (const name of [standard, summer]) this.putText(name, 'UTC')
    },
    _gmtime_js: (time: bigint, at: number) => this.#calendar(time, at),
    _localtime_js: (time: bigint, at: number) => this.#calendar(time, at),
    emscripten_date_now: () => this.machine.wall(),
    emscripten_get_now: () => this.machine.passed() / 1e6,
    emscripten_get_heap_max: () => MAX_MEMORY,
    _setitimer_js: (which: number, ms: number) => {
      this.machine.setTimer(which, ms)
      return OK
    },
    __call_sighandler: (handler: number, signal: number) =>
      (this.exports.__indirect_function_table.get(handler) as (signal: number) => void)(signal),
    _emscripten_runtime_keepalive_clear: () => {},
    exit: (status: number) => {
      throw new Exit(status)
    },
    _abort_js: () => {
      throw new Exit(134)
    },
    __assert_fail: (condition: number, file: number, line: number) => {
      throw new Error(`assertion failed: ${this.text(condition)} (${this.text(file)}:${line})`)
    },
    // Only the numbers of an address: the server asks nobody for names.
    getnameinfo: (address: number, _length: number, host: number, hostRoom: number, port: number, portRoom: number) => {
      if (hostRoom) this.putText(host, this.bytes.subarray(address + 4, address + 8).join('.'))
      if (portRoom) this.putText(port, String(this.view.getUint16(address + 2)))
      return OK
    },
    // Numeric addresses, as pg_hba.conf has them. There is no other name that the server could look up.
    getaddrinfo: (host: number, _service: number, _hints: number, result: number) => {
      const address = host ? parseAddress(this.text(host)) : null
      if (!address) return -2
      const isV4 = address.length === 4,
        length = isV4 ? 16 : 28,
        at = this.exports.emscripten_builtin_memalign(16, 64),
        socket = at + 32
      this.bytes.fill(0, at, at + 64)
      for (const [offset, value] of [
        [4, isV4 ? 2 : 10],
        [8, 1],
        [12, 6],
        [16, length],
        [20, socket],
      ] as const)
        this.view.setInt32(at + offset, value, true)
      this.view.setUint16(socket, isV4 ? 2 : 10, true)
      this.bytes.set(address, socket + (isV4 ? 4 : 8))
      this.view.setUint32(result, at, true)
      return OK
    },
  }

  /** Returns 0 or a positive error number. */
  readonly wasi: Record<string, (...args: never[]) => unknown> = {
    environ_sizes_get: (count: number, size: number) => {
      const all = this.#environment()
      this.view.setUint32(count, all.length, true)
      this.view.setUint32(
        size,
        all.reduce((sum, each) => sum + encoder.encode(each).length + 1, 0),
        true,
      )
      return OK
    },
    environ_get: (pointers: number, texts: number) => {
      for (const [i, each] of this.#environment().entries()) {
        this.view.setUint32(pointers + 4 * i, texts, true)
        texts += this.putText(texts, each)
      }
      return OK
    },
    proc_exit: (status: number) => {
      throw new Exit(status)
    },
    clock_time_get: (clock: number, _precision: bigint, at: number) => {
      this.view.setBigInt64(
        at,
        clock === 0
          ? BigInt(Math.round(this.machine.wall() * 1000)) * 1000n
          : BigInt(Math.round(this.machine.passed())),
        true,
      )
      return OK
    },
    random_get: (at: number, length: number) => {
      this.machine.random(this.bytes.subarray(at, at + length))
      return OK
    },
    fd_close: (fd: number) => {
      this.#opened(fd)
      this.open[fd] = undefined
      return OK
    },
    fd_sync: () => OK,
    fd_fdstat_get: (fd: number, at: number) => {
      this.bytes.fill(0, at, at + 24)
      this.bytes[at] = isFolder(this.#opened(fd).node) ? 3 : 4
      return OK
    },
    fd_seek: (fd: number, offset: bigint, whence: number, result: number) => {
      const open = this.#opened(fd)
      const start = whence === 0 ? 0 : whence === 1 ? open.at : isFolder(open.node) ? 0 : open.node.size
      open.at = start + Number(offset)
      if (open.at === 0) delete open.names
      this.view.setBigInt64(result, BigInt(open.at), true)
      return OK
    },
    fd_read: (fd: number, vectors: number, count: number, result: number) => {
      const open = this.#opened(fd)
      if (open.path.endsWith('random')) {
        const at = this.view.getUint32(vectors, true),
          length = this.view.getUint32(vectors + 4, true)
        this.machine.random(this.bytes.subarray(at, at + length))
        this.view.setUint32(result, length, true)
        return OK
      }
      const read = this.#readInto(this.#file(fd), vectors, count, open.at)
      open.at += read
      this.view.setUint32(result, read, true)
      return OK
    },
    fd_write: (fd: number, vectors: number, count: number, result: number) => {
      const open = this.#opened(fd)
      let written = 0
      if (open.path === '/dev/null') {
        for (let i = 0; i < count; i++) {
          const at = this.view.getUint32(vectors + 8 * i, true),
            length = this.view.getUint32(vectors + 8 * i + 4, true)
          if (fd === STDERR && length > 0) this.machine.print(decoder.decode(this.bytes.slice(at, at + length)))
          written += length
        }
      } else {
        if (open.flags & APPEND) open.at = this.#file(fd).size
        written = this.#writeFrom(fd, vectors, count, open.at)
        open.at += written
      }
      this.view.setUint32(result, written, true)
      return OK
    },
    fd_pread: (fd: number, vectors: number, count: number, from: bigint, result: number) => {
      this.view.setUint32(result, this.#readInto(this.#file(fd), vectors, count, Number(from)), true)
      return OK
    },
    fd_pwrite: (fd: number, vectors: number, count: number, to: bigint, result: number) => {
      const written = this.#writeFrom(fd, vectors, count, Number(to))
      if (this.#opened(fd).path.includes('pg_wal/')) this.machine.disk.logged += written
      this.view.setUint32(result, written, true)
      return OK
    },
  }

  /** Fills in a `struct tm` (UTC). */
  #calendar(seconds: bigint, at: number): number {
    const date = new Date(Number(seconds) * 1000),
      year = date.getUTCFullYear()
    const day = (Date.UTC(year, date.getUTCMonth(), date.getUTCDate()) - Date.UTC(year, 0, 1)) / 86_400_000
    const values = [
      date.getUTCSeconds(),
      date.getUTCMinutes(),
      date.getUTCHours(),
      date.getUTCDate(),
      date.getUTCMonth(),
      year - 1900,
      date.getUTCDay(),
      day,
      0,
      0,
    ]
    for (const [i, value] of values.entries()) this.view.setInt32(at + 4 * i, value, true)
    return OK
  }

  /**
   * The program's imports. A call that fails returns its error number. Calls that are missing here change nothing on a
   * machine with one user and no other network.
   */
  imports(
    needed: WebAssembly.ModuleImportDescriptor[],
    more: Record<string, WebAssembly.ImportValue>,
  ): WebAssembly.Imports {
    const found: Record<string, Record<string, WebAssembly.ImportValue>> = {
      env: { memory: this.memory },
      wasi_snapshot_preview1: {},
    }
    for (const { module, name, kind } of needed) {
      if (kind !== 'function') continue
      const call = (module === 'env' ? this.env : this.wasi)[name],
        sign = module === 'env' ? -1 : 1
      found[module]![name] = more[name] ?? (call ? guarded(call as (...args: unknown[]) => unknown, sign) : () => OK)
    }
    return found
  }
}

const copyOpen = (
  open: readonly (FileDescription | undefined)[],
  copied: Map<Node, Node>,
): (FileDescription | undefined)[] =>
  open.map((each) => each && { ...each, node: copied.get(each.node) ?? cloneDiskNode(each.node, copied) })

/** The bytes of an IP address; null if it is a name. */
function parseAddress(text: string): number[] | null {
  if (/^\d+(\.\d+){3}$/.test(text)) return text.split('.').map(Number)
  if (!/^[\da-f:]+$/i.test(text) || !text.includes(':')) return null
  const [before = [], after = []] = text.split('::').map((half) => (half === '' ? [] : half.split(':')))
  const groups = [...before, ...Array<string>(8 - before.length - after.length).fill('0'), ...after].map((group) =>
    Number.parseInt(group, 16),
  )
  return groups.flatMap((group) => [group >> 8, group & 255])
}

const refuse = (name: keyof typeof ERRNO): never => {
  throw new DiskError(ERRNO[name])
}

const guarded =
  (call: (...args: unknown[]) => unknown, sign: 1 | -1) =>
  (...args: unknown[]): unknown => {
    try {
      return call(...args)
    } catch (error) {
      if (error instanceof DiskError) return sign * error.errno
      throw error
    }
  }
