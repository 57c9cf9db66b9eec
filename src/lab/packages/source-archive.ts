import { gunzipSync, strFromU8, strToU8, unzipSync } from 'fflate'
import { unpackTar } from 'modern-tar'
import { WORKS_WITHOUT_EXTENSIONS } from './alternatives.ts'
import { readMetadata } from './metadata.ts'
import { parseEggRequires } from './egg-info.ts'

type Content = Map<string, Uint8Array>

/** Source files that a build compiles to machine code. */
const TO_COMPILE = /\.(c|cc|cpp|cxx|pyx|f|f90|rs|go)$/
/** Folders of a source archive that are not installed. */
const BESIDE = /^(tests?|docs?|examples?|benchmarks?|tools)\//

/**
 * Returns the files that pip would install from a pure Python source archive into site-packages, without running the
 * archive's setup.py: the modules that its egg-info names, or else those with the package's name. If that is
 * impossible, returns the reason, worded to follow the package's name. Source:
 * https://packaging.python.org/en/latest/specifications/source-distribution-format/
 */
export async function filesOfSource(archive: Uint8Array): Promise<Content | { reason: string }> {
  const content = await unpack(archive)
  const text = (path: string | undefined): string => strFromU8(content.get(path ?? '') ?? new Uint8Array())
  const { name, version, requires } = readMetadata(text('PKG-INFO'))
  const compiled = [...content.keys()].find((path) => TO_COMPILE.test(path) && !BESIDE.test(path))
  if (compiled !== undefined && !WORKS_WITHOUT_EXTENSIONS.has(name))
    return {
      reason: `cannot run here: the package index has only its source, and that has parts to compile (${compiled})`,
    }
  const info = [...content.keys()]
    .find((path) => /(^|\/)[^/]+\.egg-info\/PKG-INFO$/.test(path))
    ?.replace(/PKG-INFO$/, '')
  const names = info === undefined ? [] : text(`${info}top_level.txt`).split(/\s+/).filter(Boolean)
  const folder = info?.replace(/[^/]+\/$/, '') ?? ''
  const modules = (names.length > 0 ? names : [name.replaceAll('-', '_')]).flatMap((module) => [
    ...filesOf(module, content, [folder, 'src/', '']),
  ])
  if (name === '' || modules.length === 0)
    return { reason: 'cannot run here: the package index has only its source, which does not say what its modules are' }
  const asked = requires.length > 0 ? requires : parseEggRequires(text(`${info}requires.txt`))
  const own = `${name.replaceAll('-', '_')}-${version}.dist-info`
  const scripts = content.get(`${info}entry_points.txt`)
  return new Map([
    ...modules,
    ...(scripts ? [[`${own}/entry_points.txt`, scripts] as const] : []),
    [
      `${own}/METADATA`,
      strToU8(`Name: ${name}\nVersion: ${version}\n${asked.map((one) => `Requires-Dist: ${one}\n`).join('')}`),
    ],
  ])
}

/** Unpacks an archive, and removes the folder that contains everything. */
async function unpack(archive: Uint8Array): Promise<Content> {
  const isZip = archive[0] === 0x50 && archive[1] === 0x4b
  const entries = isZip
    ? Object.entries(unzipSync(archive))
    : (await unpackTar(gunzipSync(archive))).map(({ header, data }) => [header.name, data ?? new Uint8Array()] as const)
  return new Map(
    entries
      .filter(([path]) => !path.endsWith('/'))
      .map(([path, bytes]) => [path.replace(/^(\.\/)?[^/]+\//, ''), bytes]),
  )
}

/** Returns the files of a module, which is a folder or a single file, from the first of `folders` that contains it. */
function filesOf(module: string, content: Content, folders: readonly string[]): Content {
  for (const folder of folders) {
    const found = [...content].filter(
      ([path]) => path === `${folder}${module}.py` || path.startsWith(`${folder}${module}/`),
    )
    if (found.length > 0)
      return new Map(
        found.filter(([path]) => !TO_COMPILE.test(path)).map(([path, bytes]) => [path.slice(folder.length), bytes]),
      )
  }
  return new Map()
}
