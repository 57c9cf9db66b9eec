import fs from 'node:fs'
import path from 'node:path'
import { unzipSync } from 'fflate'
import { readLock, type LockedWheel } from '../../src/node/packages/lock-file.ts'
import { hashFolder, listFiles, megabytes, writeAtomic } from '../../src/node/system/files.ts'
import { IMAGE, ROOT } from '../../src/node/system/paths.ts'
import { rareZip } from '../../src/process/image.ts'
import type { Step } from '../steps.ts'
import { storedZip } from './archive.ts'
import { wheelPath } from './fetch-wheels.ts'
import { MOUNTS } from './mounts.ts'
import { compileTree, lazyCompiler } from './packages.ts'
import { isDropped, withoutReadme } from './trim.ts'

const PYTHON = path.join(ROOT, 'python')
/** Our stand-ins for the compiled parts of grpcio and grpcio-tools. faultline.zip, which every lab loads, leaves them out. */
export const GRPC_FOLDERS = ['faultline/packages/grpc_core', 'faultline/packages/grpc_tools']
/** C++ sources, and root certificates: a lab has its own. */
const UNUSED = /\.(pem|cc)$|\/$/

export const isGrpcWheel = ({ name }: LockedWheel): boolean => name === 'grpcio'
const isCache = (name: string): boolean => name.includes('__pycache__')
/** Programs import grpc_tools by that name. */
const placeOf = (name: string): string => name.replace(/^faultline\/packages\/(?=grpc_tools)/, '')
const isOurs = (name: string): boolean => name.startsWith('faultline/')

/** Makes grpc.zip from grpcio's Python files and our stand-ins. `compiler` identifies what compiles them. */
export function grpcStep(compiler: string): Step {
  const wheel = readLock().find(isGrpcWheel)!
  const archive = path.join(IMAGE, 'grpc.zip')
  return {
    name: 'gRPC',
    inputs: [wheel.sha256, compiler, ...GRPC_FOLDERS.map((folder) => hashFolder(path.join(PYTHON, folder), isCache))],
    outputs: [archive],
    async run(progress) {
      const files = unzipSync(fs.readFileSync(wheelPath(wheel)), {
        filter: ({ name }) => !isDropped(name) && !UNUSED.test(name),
      })
      const raw = new Map(Object.entries(files).map(([name, bytes]) => [name, withoutReadme(name, bytes)]))
      for (const folder of GRPC_FOLDERS)
        for (const name of listFiles(path.join(PYTHON, folder), isCache))
          raw.set(placeOf(`${folder}/${name}`), new Uint8Array(fs.readFileSync(path.join(PYTHON, folder, name))))
      // Our files get the paths of faultline.zip, by which the sandbox tells its own code from a program's.
      const mount = (name: string): string => (isOurs(name) ? MOUNTS.faultline : rareZip('grpc.zip'))
      const tree = await compileTree(raw, lazyCompiler(), mount, isOurs)
      const broken = [...raw.keys()].filter((name) => name.endsWith('.py') && !tree.has(`${name}c`))
      if (broken.length > 0) throw new Error(`${broken.join(', ')}: not valid Python`)
      const zip = storedZip(tree)
      writeAtomic(archive, zip)
      progress.note(megabytes(zip.length))
    },
  }
}
