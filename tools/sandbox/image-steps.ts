import fs from 'node:fs'
import path from 'node:path'
import { unzipSync } from 'fflate'
import { WHEEL_PACKS } from '../../src/contract/packs.ts'
import { RARE_ARCHIVES } from '../../src/process/image.ts'
import {
  hashFolder,
  listFiles,
  megabytes,
  replaceFolder,
  sha256File,
  writeAtomic,
} from '../../src/node/system/files.ts'
import { CACHE, IMAGE, LOCK, PYODIDE, ROOT } from '../../src/node/system/paths.ts'
import type { Step } from '../steps.ts'
import { storedZip, type Tree } from './archive.ts'
import { fetchWheels, wheelPath } from './fetch-wheels.ts'
import { readLock } from '../../src/node/packages/lock-file.ts'
import { GRPC_FOLDERS, isGrpcWheel } from './grpc-step.ts'
import { pyodideVersions } from './manifest.ts'
import { MOUNTS } from './mounts.ts'
import { compilePackages, compileTree, lazyCompiler } from './packages.ts'
import { librariesOf } from './packs-step.ts'
import { REMOVED_WHEELS } from './removed-modules-step.ts'
import { limitIosWorkaround, passDoublesIndirectly } from './webkit-workarounds.ts'
import { askForMemory } from './ask-for-memory.ts'
import { collectable } from './collectable-engine.ts'
import { trimEngine } from './trim-engine.ts'

const TOOLS = path.join(ROOT, 'tools/sandbox')
const FAULTLINE = path.join(ROOT, 'python', 'faultline')
const out = (name: string): string => path.join(IMAGE, name)

/** Identifies the interpreter and the code that compiles with it. A change of either compiles everything again. */
export const compilerVersion = (): string =>
  JSON.stringify([
    pyodideVersions(),
    MOUNTS,
    ...['../../src/node/packages/compiler.ts', 'packages.ts', 'trim.ts', 'archive.ts', 'rare.ts', 'aws-data.ts'].map(
      (name) => sha256File(path.join(TOOLS, name)),
    ),
  ])

export function wheelsStep(): Step {
  const wheels = [...readLock(), ...WHEEL_PACKS, ...REMOVED_WHEELS]
  return {
    name: 'Python packages',
    inputs: wheels.map(({ sha256 }) => sha256),
    outputs: wheels.map(wheelPath),
    run: (progress) => fetchWheels(wheels, progress),
  }
}

/** Makes the interpreter, with only the functions that its libraries, the packs and src/process use. */
export function engineStep(): Step {
  const files = ['pyodide.asm.wasm', 'pyodide.asm.mjs', 'pyodide.mjs']
  const users = path.join(ROOT, 'src/process')
  return {
    name: 'Python interpreter',
    inputs: [
      ...files.map((file) => sha256File(path.join(PYODIDE, file))),
      ...['trim-engine.ts', 'ask-for-memory.ts', 'collectable-engine.ts', 'webkit-workarounds.ts'].map((file) =>
        sha256File(path.join(TOOLS, file)),
      ),
      hashFolder(out('libs')),
      ...WHEEL_PACKS.map(({ sha256 }) => sha256),
      hashFolder(users),
    ],
    outputs: files.map(out),
    run() {
      const [wasm, glue, loader] = files.map((file) => new Uint8Array(fs.readFileSync(path.join(PYODIDE, file))))
      const text = new TextDecoder()
      const libraries = listFiles(out('libs'), (name) => /\.(?!so$)\w+$/.test(name)).map(
        (name) => new Uint8Array(fs.readFileSync(path.join(out('libs'), name))),
      )
      libraries.push(...WHEEL_PACKS.flatMap(librariesOf).map(([, bytes]) => bytes))
      const callers = listFiles(users).map((name) => fs.readFileSync(path.join(users, name), 'utf8'))
      const whole = askForMemory({ glue: text.decode(glue), wasm: wasm! })
      const engine = trimEngine(whole, libraries, [text.decode(loader), ...callers])
      writeAtomic(out('pyodide.asm.wasm'), engine.wasm)
      writeAtomic(out('pyodide.asm.mjs'), passDoublesIndirectly(limitIosWorkaround(collectable(engine.glue))))
      writeAtomic(out('pyodide.mjs'), limitIosWorkaround(text.decode(loader)))
    },
  }
}

/** Compiles the standard library. Pyodide's own zip contains sources, which each boot would compile again. */
export function stdlibStep(): Step {
  const source = path.join(PYODIDE, 'python_stdlib.zip')
  return {
    name: 'Standard library',
    inputs: [sha256File(source), compilerVersion()],
    outputs: [out('stdlib.zip')],
    async run(progress) {
      const entries = unzipSync(fs.readFileSync(source), { filter: (file) => !file.name.endsWith('/') })
      const raw: Tree = new Map(Object.entries(entries))
      const tree = await compileTree(
        raw,
        lazyCompiler(),
        () => MOUNTS.stdlib,
        () => false,
      )
      const zip = storedZip(tree)
      writeAtomic(out('stdlib.zip'), zip)
      progress.at(tree.size, tree.size, zip.length)
    },
  }
}

export function packagesStep(): Step {
  return {
    name: 'Compiling packages',
    inputs: [sha256File(LOCK), compilerVersion()],
    outputs: [out('site.zip'), ...RARE_ARCHIVES.map(out), out('libs')],
    async run(progress) {
      const wheels = readLock().filter((wheel) => !isGrpcWheel(wheel))
      const { site, rare, libs } = await compilePackages(wheels, compilerVersion(), progress)
      const temp = path.join(CACHE, 'libs')
      fs.rmSync(temp, { recursive: true, force: true })
      fs.mkdirSync(temp, { recursive: true })
      for (const [name, bytes] of libs) writeAtomic(path.join(temp, name), bytes)
      replaceFolder(temp, out('libs'))
      writeAtomic(out('site.zip'), storedZip(site))
      for (const archive of RARE_ARCHIVES) writeAtomic(out(archive), storedZip(rare[archive]))
    },
  }
}

const notOurs = (name: string): boolean =>
  /(^|\/)__pycache__$|\.pyc$/.test(name) || GRPC_FOLDERS.includes(`faultline/${name}`)

/** Compiles python/faultline and adds its sources, so that tracebacks show its lines. */
export function faultlineStep(): Step {
  return {
    name: 'Sandbox runtime',
    inputs: [hashFolder(FAULTLINE, notOurs), compilerVersion()],
    outputs: [out('faultline.zip')],
    async run(progress) {
      const raw: Tree = new Map(
        listFiles(FAULTLINE, notOurs).map((name) => [
          `faultline/${name}`,
          new Uint8Array(fs.readFileSync(path.join(FAULTLINE, name))),
        ]),
      )
      const tree = await compileTree(
        raw,
        lazyCompiler(),
        () => MOUNTS.faultline,
        () => true,
      )
      const broken = [...raw.keys()].filter((name) => name.endsWith('.py') && !tree.has(`${name}c`))
      if (broken.length > 0) throw new Error(`python/${broken.join(', python/')}: not valid Python`)
      const zip = storedZip(tree)
      writeAtomic(out('faultline.zip'), zip)
      progress.note(`${raw.size} files, ${megabytes(zip.length)}`)
    },
  }
}
