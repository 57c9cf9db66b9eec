import fs from 'node:fs'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { unzipSync } from 'fflate'
import type { RareArchive } from '../../src/process/image.ts'
import { sha256, writeAtomic } from '../../src/node/system/files.ts'
import { CACHE } from '../../src/node/system/paths.ts'
import type { Progress } from '../../src/node/system/step-progress.ts'
import { storedZip, type Tree } from './archive.ts'
import { shortenAws } from './aws-data.ts'
import { Compiler, type SourceFile } from '../../src/node/packages/compiler.ts'
import { wheelPath } from './fetch-wheels.ts'
import type { LockedWheel } from '../../src/node/packages/lock-file.ts'
import { MOUNTS } from './mounts.ts'
import { rareArchiveOf } from './rare.ts'
import { isDropped, keepsSource, placeOf, withoutReadme } from './trim.ts'

const COMPILED = path.join(CACHE, 'compiled')

/**
 * Starts a compiler only when the first file needs one. Each step has its own, and compiles in a fixed order, because
 * the bytes of a .pyc can depend on the strings that earlier files have interned.
 */
type LazyCompiler = () => Promise<Compiler>

export function lazyCompiler(): LazyCompiler {
  let compiler: Promise<Compiler> | undefined
  return () => (compiler ??= Compiler.start())
}

function unpackWheel(wheel: LockedWheel): Tree {
  const entries = unzipSync(fs.readFileSync(wheelPath(wheel)), {
    filter: (file) => !file.name.endsWith('/') && !isDropped(file.name),
  })
  return new Map(Object.entries(entries).map(([name, bytes]) => shortenAws(placeOf(name), withoutReadme(name, bytes))))
}

/**
 * Returns top-level folders with native code. They must stay unpacked, because Python cannot load a .so from a zip on
 * sys.path.
 */
export function nativePackages(tree: Tree): Set<string> {
  return new Set([...tree.keys()].filter((name) => name.endsWith('.so')).map((name) => name.split('/')[0]!))
}

/** Replaces each .py by its .pyc in the legacy layout (in the same folder), unless the source itself is read. */
export async function compileTree(
  tree: Tree,
  compiler: LazyCompiler,
  mount: (name: string) => string,
  keepSource: (name: string) => boolean,
): Promise<Tree> {
  const sources: SourceFile[] = [...tree]
    .filter(([name]) => name.endsWith('.py'))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, bytes]) => ({ name, bytes, filename: `${mount(name)}/${name}` }))
  const compiled = sources.length === 0 ? [] : (await compiler()).compile(sources)
  const result: Tree = new Map(tree)
  for (const [i, source] of sources.entries()) {
    const pyc = compiled[i]
    if (!pyc) continue
    result.set(`${source.name}c`, pyc)
    if (!keepSource(source.name)) result.delete(source.name)
  }
  return result
}

/**
 * Returns one compiled package. It is cached in .cache/compiled, so that a stopped or changed set-up compiles only new
 * ones.
 */
async function compiledPackage(wheel: LockedWheel, compiler: LazyCompiler, version: string): Promise<Tree> {
  const key = sha256(JSON.stringify([wheel.sha256, version])).slice(0, 32)
  const file = path.join(COMPILED, `${wheel.name}-${key}.zip`)
  if (fs.existsSync(file)) return new Map(Object.entries(unzipSync(fs.readFileSync(file))))
  const raw = unpackWheel(wheel)
  const native = nativePackages(raw)
  const archive = rareArchiveOf(wheel.name)
  const mount = (name: string): string =>
    native.has(name.split('/')[0]!) ? MOUNTS.libs : archive ? MOUNTS.rare(archive) : MOUNTS.site
  const tree = await compileTree(raw, compiler, mount, keepsSource)
  writeAtomic(file, storedZip(tree))
  return tree
}

/** Compiles all packages, divided into the main zip, the zips of rare ones and those that must stay unpacked. */
export async function compilePackages(
  wheels: LockedWheel[],
  version: string,
  progress: Progress,
): Promise<{ site: Tree; rare: Record<RareArchive, Tree>; libs: Tree }> {
  const compiler = lazyCompiler()
  const site: Tree = new Map()
  const rare: Record<RareArchive, Tree> = { 'rare.zip': new Map(), 'cloud.zip': new Map() }
  const libs: Tree = new Map()
  let bytes = 0
  for (const [i, wheel] of wheels.entries()) {
    const tree = await compiledPackage(wheel, compiler, version)
    const native = nativePackages(tree)
    const archive = rareArchiveOf(wheel.name)
    for (const [name, content] of tree) {
      bytes += content.length
      const target = native.has(name.split('/')[0]!) ? libs : archive ? rare[archive] : site
      target.set(name, content)
    }
    progress.at(i + 1, wheels.length, bytes)
    // Lets this process notice that set-up has been stopped.
    await setImmediate()
  }
  return { site, rare, libs }
}
