import { strToU8, unzipSync } from 'fflate'
import { PACK_ENGINE, PACK_LABEL, type PackLabel } from '../../contract/packs.ts'
import type { Pack } from '../../lab/packages/packs.ts'
import { PACKAGES_ROOT } from '../../process/image.ts'
import { filesOf } from '../../lab/packages/wheel.ts'
import { archiveOf } from '../packages/archive.ts'
import { ENGINE, keyOf } from './store.ts'

/** A package's own tests, and libraries that only a C compiler reads. */
const UNUSED = /(^|\/)tests\/|\.a$/

/**
 * Makes a pack's archive: the wheel's files with their libraries and bytecode, and the interpreter that can load them.
 */
export function packArchive(pack: Pack, wheel: Uint8Array, engine: Uint8Array): Promise<Uint8Array> {
  const libraries = Object.entries(unzipSync(wheel, { filter: ({ name }) => name.endsWith('.so') }))
  const files = new Map([...filesOf(wheel), ...libraries].filter(([name]) => !UNUSED.test(name)))
  const label: PackLabel = { name: pack.name, pyodide: ENGINE.version }
  files.set(PACK_LABEL, strToU8(JSON.stringify(label))).set(PACK_ENGINE, engine)
  return archiveOf(files, `${PACKAGES_ROOT}/${keyOf(pack)}`, 9)
}
