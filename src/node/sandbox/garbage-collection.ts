import { setFlagsFromString } from 'node:v8'

/**
 * Makes V8 collect garbage less often: only when total memory has doubled. By default, the memory of a single
 * interpreter (about 80 MB) is enough to trigger a full collection, and each one scans the objects of all interpreters,
 * so thirty would take nine times as long as ten.
 */
export function tuneGarbageCollector(): void {
  // Older versions of Node do not know these flags, and would print a warning.
  if (Number.parseInt(process.versions.node, 10) < 26) return
  setFlagsFromString('--external-memory-accounted-in-global-limit')
  setFlagsFromString('--external-memory-max-growing-factor=2')
}
