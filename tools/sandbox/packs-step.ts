import fs from 'node:fs'
import path from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { buildPackageArchive } from '../../src/node/packages/archive.ts'
import { Compiler } from '../../src/node/packages/compiler.ts'
import { sha256File, writeAtomic } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { WHEEL_PACKS, type WheelPack } from '../../src/contract/packs.ts'
import { extractWheelFiles } from '../../src/lab/packages/wheel.ts'
import { PACKAGES_ROOT, packFile } from '../../src/process/image.ts'
import type { Step } from '../steps.ts'
import { wheelPath } from './fetch-wheels.ts'
import { OPTIONAL, pyodideVersions } from './manifest.ts'

/** A package's own tests, and libraries that only a C compiler reads. */
const UNUSED = /(^|\/)tests\/|\.a$/

/** Archives of fewer bytes are compressed. Unpacking a larger one would delay a service's start. */
const SMALL = 1_000_000

/** Makes a compressed archive, which is the same on every machine. */
export const compressed = (files: Record<string, Uint8Array>): Uint8Array =>
  zipSync(files, { level: 9, mtime: new Date(2020, 0, 1) })

const wheelOf = (pack: WheelPack): Uint8Array => new Uint8Array(fs.readFileSync(wheelPath(pack)))

/** A pack's compiled modules, by their paths. */
export const librariesOf = (pack: WheelPack): [string, Uint8Array<ArrayBuffer>][] =>
  Object.entries(unzipSync(wheelOf(pack), { filter: ({ name }) => name.endsWith('.so') })) as [
    string,
    Uint8Array<ArrayBuffer>,
  ][]

/** Makes an archive of each pack, with the files of its wheel and their bytecode. */
export function packsStep(): Step {
  const own = ['tools/sandbox/packs-step.ts', 'src/node/packages/compiler.ts']
  const archivePath = ({ name }: WheelPack): string => path.join(OPTIONAL, packFile(name))
  return {
    name: 'NumPy and other packs',
    inputs: [
      pyodideVersions().pyodide,
      ...WHEEL_PACKS.map(({ sha256 }) => sha256),
      ...own.map((file) => sha256File(path.join(ROOT, file))),
    ],
    outputs: WHEEL_PACKS.map(archivePath),
    async run() {
      const compiler = await Compiler.start()
      for (const pack of WHEEL_PACKS) {
        const files = [...extractWheelFiles(wheelOf(pack)), ...librariesOf(pack)].filter(([name]) => !UNUSED.test(name))
        const archive = await buildPackageArchive(new Map(files), `${PACKAGES_ROOT}/${pack.name}`, compiler)
        writeAtomic(archivePath(pack), archive.length < SMALL ? compressed(unzipSync(archive)) : archive)
      }
    },
  }
}
