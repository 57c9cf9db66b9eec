import type { Exported } from '../../src/lab/export/exported.ts'
import { Servers } from '../../tools/conformance/servers/pool.ts'
import { runNative, whyNotNative } from '../../tools/native/run.ts'
import { now } from '../kit/clock.ts'
import { MissingPeer } from './missing.ts'
import { realPython } from './real.ts'

/** The one check of the timeouts lesson that waits for nothing. */
export const QUICKEST = 'test_passes_the_payment_on'

/**
 * Returns how long (ms) a lesson's checks take on CPython, with uvicorn, toxiproxy and pytest in real time, including
 * their start. All checks must pass. `only`: as for runNative.
 */
export async function checkNatively(lesson: Exported, only: string): Promise<number> {
  const missing = whyNotNative()
  if (missing !== null) throw new MissingPeer(missing)
  const python = await realPython()
  const servers = new Servers()
  try {
    const begun = now()
    const results = await runNative(lesson, python, servers, only)
    const taken = now() - begun
    const failed = [...results]
      .filter(([, { outcome }]) => outcome !== 'passed')
      .map(([id, { why }]) => `\n  ${id}: ${why}`)
    if (failed.length > 0) throw new Error(`natively these did not pass:${failed.join('')}`)
    if (results.size === 0) throw new Error(`natively no check ran: none matches "${only}"`)
    return taken
  } finally {
    await servers.stop()
  }
}
