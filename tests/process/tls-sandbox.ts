import { readdirSync, readFileSync } from 'node:fs'
import { expect } from 'vitest'
import type { Files } from '../../src/contract/files.ts'
import type { OutsideWorld } from '../../src/contract/outside-world.ts'
import type { World } from '../../src/kernel/index.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { runRequest } from '../runtime/labs.ts'
import { factory, python } from './sandbox.ts'

/**
 * The certificates and keys in tests/process/certificates, made by its make.sh: one CA, and valid and invalid server
 * certificates.
 */
const folder = new URL('./certificates/', import.meta.url)
const CERTIFICATES: Files = Object.fromEntries(
  readdirSync(folder)
    .filter((name) => /\.(pem|key)$/.test(name))
    .map((name) => [name, readFileSync(new URL(name, folder), 'utf8')]),
)

/** Returns the certificates as files of a service's build folder. */
export const certificatesIn = (context: string): Files =>
  Object.fromEntries(Object.entries(CERTIFICATES).map(([name, text]) => [`${context}/${name}`, text]))

/** Runs a program with the certificates beside it, and returns the lines that it has printed. */
export async function lines(code: string, files: Files = {}): Promise<string[]> {
  const ran = await python(code, { ...CERTIFICATES, ...files })
  expect(ran.stderr).toBe('')
  return ran.stdout.trim().split('\n')
}

/** Runs a lab from a Compose file and its services' files for one virtual second. */
export async function lab(compose: string, files: Files, outside?: OutsideWorld): Promise<World> {
  const world = newWorld({
    request: runRequest({ 'compose.yaml': compose, ...files }),
    factory,
    ...(outside ? { outside } : {}),
  })
  await world.boot()
  await world.runUntil(world.now + 1e9)
  return world
}
