/**
 * [T8] Local time for C code, and so for `time`, `datetime` and SQLite. Emscripten would take the host's time zone.
 * Here it is the process's own, from a table that python/faultline/emulation/local_time.py keeps in its memory, so that
 * checkpoints and forks have it too.
 */

/** The words at `LocalTime.address`. `standardName` and `summerName` point to the buffers of C's `tzname`. */
const HEADER = { table: 0, rows: 1, standardName: 2, summerName: 3 }
/** A row of the table: from when it counts (int64), its offset and whether it is summer time (int32), and its name. */
const ROW = { start: 0, offset: 8, isSummer: 12, name: 16, size: 32 }
/** The words of a `struct tm`. */
const TM = { second: 0, minute: 1, hour: 2, day: 3, month: 4, year: 5, weekday: 6, yearDay: 7, isSummer: 8, offset: 9 }
const DAY = 86_400
const UTC_NAME = new Uint8Array([0x55, 0x54, 0x43, 0])

interface Period {
  offset: number
  isSummer: number
  name: Uint8Array
}

const UTC: Period = { offset: 0, isSummer: 0, name: UTC_NAME }

export class LocalTime {
  /** 0 until the interpreter has said where its table is. */
  address = 0
  #env: WebAssembly.ModuleImports = {}
  #names: number[] = []

  /** Replaces Emscripten's functions among the imports of an interpreter. */
  watch(env: WebAssembly.ModuleImports): void {
    this.#env = env
    const replace = (name: string, by: (...args: never[]) => unknown): void => {
      // Emscripten reads a function's signature from a property.
      env[name] = Object.assign(by, env[name])
    }
    replace('_tzset_js', (zone: number, daylight: number, standard: number, summer: number) => {
      this.#names = [standard, summer]
      for (const number of [zone, daylight]) this.#words(number, 1)[0] = 0
      for (const name of this.#names) new Uint8Array(this.#buffer).set(UTC_NAME, name)
    })
    replace('_localtime_js', (time: bigint, tm: number) => this.#write(Number(time), tm))
    replace('_mktime_js', (tm: number) => {
      const time = this.#read(tm)
      if (Number.isNaN(time)) return -1n
      this.#write(time, tm)
      return BigInt(time)
    })
  }

  /** C asks for the names only once, before the snapshot is taken. So their addresses are saved in the memory. */
  saveNames(address: number): void {
    this.#words(address, 4).set(this.#names, HEADER.standardName)
  }

  /** Emscripten adds the memory to the imports only later. */
  get #buffer(): ArrayBuffer {
    return (this.#env['memory'] as WebAssembly.Memory).buffer
  }

  #words(address: number, count: number): Int32Array {
    return new Int32Array(this.#buffer, address >>> 0, count)
  }

  #periodAt(time: number): Period {
    const header = this.#words(this.address, 4)
    const rows = this.address === 0 ? 0 : header[HEADER.rows]!
    if (rows === 0) return UTC
    const table = new DataView(this.#buffer, header[HEADER.table]! >>> 0, rows * ROW.size)
    let [low, high] = [0, rows]
    while (high - low > 1) {
      const middle = (low + high) >> 1
      if (table.getBigInt64(middle * ROW.size + ROW.start, true) <= time) low = middle
      else high = middle
    }
    const row = low * ROW.size
    return {
      offset: table.getInt32(row + ROW.offset, true),
      isSummer: table.getInt32(row + ROW.isSummer, true),
      name: new Uint8Array(table.buffer, table.byteOffset + row + ROW.name, ROW.size - ROW.name),
    }
  }

  #write(time: number, address: number): void {
    const { offset, isSummer, name } = this.#periodAt(time)
    const date = new Date((time + offset) * 1000)
    const newYear = new Date(0).setUTCFullYear(date.getUTCFullYear())
    const tm = this.#words(address, 10)
    tm[TM.second] = date.getUTCSeconds()
    tm[TM.minute] = date.getUTCMinutes()
    tm[TM.hour] = date.getUTCHours()
    tm[TM.day] = date.getUTCDate()
    tm[TM.month] = date.getUTCMonth()
    tm[TM.year] = date.getUTCFullYear() - 1900
    tm[TM.weekday] = date.getUTCDay()
    tm[TM.yearDay] = Math.floor((date.getTime() - newYear) / 1000 / DAY)
    tm[TM.isSummer] = isSummer
    tm[TM.offset] = offset
    // The caller points `tm_zone` at one of the two names.
    if (this.address !== 0)
      new Uint8Array(this.#buffer).set(name, this.#words(this.address, 4)[HEADER.standardName + isSummer])
  }

  /** The moment at which the clocks show a `struct tm`; NaN if it is out of range. */
  #read(address: number): number {
    const tm = this.#words(address, 10)
    const midnight = new Date(0).setUTCFullYear(tm[TM.year]! + 1900, tm[TM.month], tm[TM.day]) / 1000
    const clock = midnight + tm[TM.hour]! * 3600 + tm[TM.minute]! * 60 + tm[TM.second]!
    const around = (days: number[]): Period[] => days.map((distance) => this.#periodAt(clock + distance * DAY))
    const near = around([-1, 1])
    const fitting = near.filter(({ offset }) => this.#periodAt(clock - offset).offset === offset)
    const wanted = tm[TM.isSummer]!
    if (wanted < 0) return clock - (fitting[0] ?? near[0]!).offset
    // As in glibc, a time that is given for the wrong season counts with that season's offset, or else an hour apart.
    const candidates = [...fitting, ...near, ...around([-91, 91, -182, 182])]
    const found = candidates.find(({ isSummer }) => isSummer === Math.sign(wanted))
    return clock - (found?.offset ?? candidates[0]!.offset + (wanted > 0 ? 3600 : -3600))
  }
}
