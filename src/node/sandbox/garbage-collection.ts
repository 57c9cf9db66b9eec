import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/**
 * Makes V8 collect garbage whenever the total memory has grown by three tenths. By default, its own heap may
 * quadruple first, and ended PostgreSQL servers and their files wait as long. Yet the memory of a single interpreter
 * (about 80 MB) is enough to trigger a full collection, and each one scans the objects of all interpreters, so thirty
 * would take nine times as long as ten.
 */
export function tuneGarbageCollector(): void {
  setFlagsFromString('--heap-growing-percent=30')
  // Older versions of Node do not know this flag, and would print a warning.
  if (Number.parseInt(process.versions.node, 10) >= 26)
    setFlagsFromString('--external-memory-accounted-in-global-limit')
}

/** Frees all garbage now. The flag gives the function only to contexts that are made afterwards. */
export function collectGarbage(): void {
  setFlagsFromString('--expose-gc')
  ;(runInNewContext('gc') as () => void)()
}
