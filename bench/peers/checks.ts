import type { ExportInput } from '../../src/lab/export/export-input.ts'
import { Servers } from '../../tools/conformance/servers/pool.ts'
import { runNative, whyNotNative } from '../../tools/native/run.ts'
import { now } from '../kit/clock.ts'
import { MissingPeer } from './missing.ts'
import { realPython } from './real.ts'

/** The checks of the timeouts lesson that wait for nothing. The second is skipped natively. */
export const QUICKEST = 'test_passes_the_payment_on or test_payments_is_gone'

/**
 * Returns how long (ms) a lesson's checks take on CPython, with uvicorn, toxiproxy and pytest in real time, including
 * their start. No check may fail. One that needs the simulation ends early, which favours the peer. `only`: as for
 * runNative.
 */
export async function checkNatively(lesson: ExportInput, only: string): Promise<number> {
  const missing = whyNotNative()
  if (missing !== null) throw new MissingPeer(missing)
  const python = await realPython()
  const servers = new Servers()
  try {
    const begun = now()
    const results = await runNative(lesson, python, servers, only)
    const taken = now() - begun
    const listed = (wanted: 'passed' | 'failed' | 'skipped'): string =>
      [...results].flatMap(([id, { outcome, why }]) => (outcome === wanted ? `\n  ${id}: ${why}` : [])).join('')
    if (listed('failed')) throw new Error(`natively these failed:${listed('failed')}`)
    if (listed('skipped')) process.stderr.write(`  natively these were skipped:${listed('skipped')}\n`)
    if (!listed('passed')) throw new Error(`natively no check passed of those that match "${only}"`)
    return taken
  } finally {
    await servers.stop()
  }
}
