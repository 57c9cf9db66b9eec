import { prepare } from '../../tools/conformance/servers/pool.ts'
import type { System } from '../../tools/conformance/systems.ts'
import { parityPython, type CPython } from '../../tools/parity/cpython.ts'
import { MissingPeer } from './missing.ts'

const say = (text: string): void => {
  process.stderr.write(`  ${text}\n`)
}

/** Makes a real server ready to start. */
export function realServer(system: System): { version: string } {
  const found = prepare(system, say)
  if ('missing' in found) throw new MissingPeer(`${system}: ${found.missing}`)
  return found
}

/** Returns CPython with all of the sandbox's packages. */
export const realPython = (): Promise<CPython> =>
  parityPython(say).catch((cause: Error) => {
    throw new MissingPeer(cause.message, { cause })
  })
