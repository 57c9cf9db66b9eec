import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { sha256 } from '../system/files.ts'
import { fetchNpmPackage } from '../system/npm-package.ts'
import { CACHE } from '../system/paths.ts'
import { PYTHON, SOURCES } from '../packages/lock-file.ts'
import { findPip, lastError, runPip } from '../packages/pip.ts'
import type { Pack } from '../../lab/packages/packs.ts'
import { formatPin } from '../../lab/packages/lock.ts'
import { ENGINE } from './store.ts'

/** Fetches a pack's wheel with this machine's pip. Only the file with the locked hash is accepted. */
export async function fetchWheel(pack: Pack): Promise<Uint8Array> {
  const pip = await findPip()
  const folder = fs.mkdtempSync(path.join(tmpdir(), 'faultline-pack-'))
  try {
    const list = path.join(folder, 'wanted.txt')
    fs.writeFileSync(list, formatPin(pack))
    const { code, output } = await runPip(pip, [
      'download',
      '--retries',
      '2',
      '--no-deps',
      '--require-hashes',
      '--only-binary=:all:',
      '--python-version',
      PYTHON,
      ...SOURCES.wasm,
      '--dest',
      folder,
      '-r',
      list,
    ])
    if (code !== 0)
      throw new Error(
        `${lastError(output)}\nCheck the network. Behind a proxy set HTTPS_PROXY; with a company index set PIP_INDEX_URL.`,
      )
    const wheel = fs
      .readdirSync(folder)
      .map((name) => fs.readFileSync(path.join(folder, name)))
      .find((bytes) => sha256(bytes) === pack.sha256)
    if (!wheel) throw new Error(`pip fetched no file with the hash ${pack.sha256}.`)
    return new Uint8Array(wheel)
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Fetches Pyodide's interpreter as it is published. The installed command has only the sandbox's, which lacks most
 * exports.
 */
export function fetchEngine(): Uint8Array {
  fs.mkdirSync(CACHE, { recursive: true })
  return new Uint8Array(
    fetchNpmPackage({ name: `pyodide@${ENGINE.version}`, integrity: ENGINE.integrity })('package/pyodide.asm.wasm'),
  )
}
