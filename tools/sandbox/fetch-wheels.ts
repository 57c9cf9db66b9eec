import fs from 'node:fs'
import path from 'node:path'
import { sha256File, writeAtomic } from '../../src/node/system/files.ts'
import { CACHE, WHEELS } from '../../src/node/system/paths.ts'
import type { Progress } from '../../src/node/system/step-progress.ts'
import {
  formatLock,
  PYTHON,
  SOURCES,
  classifyWheel,
  type LockedWheel,
  type Source,
} from '../../src/node/packages/lock-file.ts'
import { findPip, lastError, runPip, runWithPip, type Pip } from '../../src/node/packages/pip.ts'

/**
 * The number of wheels per call of pip. pip keeps the files of a finished call, so a stopped set-up loses at most one
 * batch.
 */
const BATCH = 8
/** The number of parallel calls. pip asks the index for one package after another, and mostly waits. */
const AT_ONCE = 3

export const wheelPath = (wheel: LockedWheel): string => path.join(WHEELS, wheel.file)

const isThere = (wheel: LockedWheel): boolean =>
  fs.existsSync(wheelPath(wheel)) && sha256File(wheelPath(wheel)) === wheel.sha256

const sizeOf = (wheel: LockedWheel): number => fs.statSync(wheelPath(wheel)).size

/**
 * Fetches the locked wheels that are not in .cache/wheels yet. If none is missing, it needs neither pip nor a network.
 */
export async function fetchWheels(wheels: LockedWheel[], progress: Progress): Promise<void> {
  const missing = wheels.filter((wheel) => !isThere(wheel))
  if (missing.length === 0) return
  const pip = await findPip()
  await fetchNamed(pip, missing)
  const rest = missing.filter((wheel) => !isThere(wheel))
  let done = wheels.length - rest.length
  let bytes = wheels.filter((wheel) => !rest.includes(wheel)).reduce((sum, wheel) => sum + sizeOf(wheel), 0)
  progress.at(done, wheels.length, bytes)
  const waiting = batches(rest)
  const fetchOn = async (): Promise<void> => {
    for (let batch = waiting.shift(); batch !== undefined; batch = waiting.shift()) {
      await fetchBatch(pip, batch)
      done += batch.length
      bytes += batch.reduce((sum, wheel) => sum + sizeOf(wheel), 0)
      progress.at(done, wheels.length, bytes)
    }
  }
  const ended = await Promise.allSettled(
    Array.from({ length: AT_ONCE }, () =>
      fetchOn().finally(() => {
        waiting.length = 0
      }),
    ),
  )
  for (const one of ended) if (one.status === 'rejected') throw one.reason
}

/** Fetches what it can, with a fraction of the work of `pip download`. That fetches the rest, or says why it cannot. */
async function fetchNamed(pip: Pip, wheels: LockedWheel[]): Promise<void> {
  const list = path.join(CACHE, 'pip-named.txt')
  writeAtomic(list, formatLock(wheels))
  await runWithPip(pip, path.join(import.meta.dirname, 'named_files.py'), [WHEELS, list])
  fs.rmSync(list, { force: true })
}

function batches(wheels: LockedWheel[]): LockedWheel[][] {
  const bySource = (source: Source): LockedWheel[] => wheels.filter((wheel) => classifyWheel(wheel.file) === source)
  return (Object.keys(SOURCES) as Source[]).flatMap((source) => {
    const own = bySource(source)
    return Array.from({ length: Math.ceil(own.length / BATCH) }, (_, i) => own.slice(i * BATCH, (i + 1) * BATCH))
  })
}

async function fetchBatch(pip: Pip, batch: LockedWheel[]): Promise<void> {
  const together = await download(pip, batch)
  if (together === null) return
  // Fetching them one by one shows which package is unavailable, and keeps those before it.
  for (const wheel of batch) {
    if (isThere(wheel)) continue
    const reason = batch.length === 1 ? together : await download(pip, [wheel])
    if (reason !== null) throw new Error(advice(wheel, reason))
  }
}

const advice = (wheel: LockedWheel, reason: string): string =>
  `${wheel.name} ${wheel.version}, a Python package of the sandbox, could not be fetched (${wheel.file}).\n  ${reason}\n` +
  'Check the network. Behind a proxy set HTTPS_PROXY; with a company index set PIP_INDEX_URL, and PIP_CERT for its certificate. ' +
  'Then run the same command again: what was fetched is kept.'

/** Fetches the batch by its hashes. Returns null, or the reason why it failed. */
async function download(pip: Pip, batch: LockedWheel[]): Promise<string | null> {
  const list = path.join(CACHE, `pip-batch-${batch[0]!.name}.txt`)
  writeAtomic(list, batch.map((w) => `${w.name}==${w.version} --hash=sha256:${w.sha256}\n`).join(''))
  const result = await runPip(pip, [
    'download',
    '--quiet',
    '--retries',
    '2',
    '--no-deps',
    '--require-hashes',
    '--only-binary=:all:',
    '--python-version',
    PYTHON,
    ...SOURCES[classifyWheel(batch[0]!.file)],
    '--dest',
    WHEELS,
    '-r',
    list,
  ])
  fs.rmSync(list, { force: true })
  if (result.code !== 0) return lastError(result.output)
  const bad = batch.find((wheel) => !isThere(wheel))
  return bad === undefined ? null : `pip fetched another file than ${bad.file}`
}
