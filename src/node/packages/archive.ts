import { zipInstalledFiles } from '../../lab/packages/wheel.ts'
import { Compiler } from './compiler.ts'
import { PYTHON } from './lock-file.ts'

/**
 * Packs the files into an archive, with the bytecode of each module, so that services need not compile them at each
 * start. `folder`: where programs find the files. `own`: a compiler to use instead of the one that this process shares.
 */
export async function buildPackageArchive(
  files: ReadonlyMap<string, Uint8Array>,
  folder: string,
  own?: Compiler,
): Promise<Uint8Array> {
  const sources = [...files]
    .filter(([name]) => name.endsWith('.py'))
    .map(([name, bytes]) => ({ name, bytes, filename: `${folder}/${name}` }))
  const compiler = own ?? (await (compiling ??= Compiler.start()))
  const compiled = compiler
    .compile(sources)
    .flatMap((code, i): [string, Uint8Array][] =>
      code
        ? [[sources[i]!.name.replace(/([^/]+)\.py$/, `__pycache__/$1.cpython-${PYTHON.replace('.', '')}.pyc`), code]]
        : [],
    )
  return zipInstalledFiles([...files, ...compiled])
}

let compiling: Promise<Compiler> | null = null
