import fs from 'node:fs'
import path from 'node:path'
import { strToU8, unzipSync } from 'fflate'
import type { Entry } from '../../src/publish/site/split-sources.ts'
import { hashFolder, listFiles, megabytes, sha256File, writeAtomic } from '../../src/node/system/files.ts'
import { readNpmPackage } from '../../src/node/system/npm-package.ts'
import { CACHE, EDITOR, LOCK, ROOT } from '../../src/node/system/paths.ts'
import { WHEEL_PACKS } from '../../src/contract/packs.ts'
import type { Step } from '../steps.ts'
import { wheelPath } from './fetch-wheels.ts'
import { readLock, type LockedWheel } from '../../src/node/packages/lock-file.ts'
import { PYRIGHT, RUFF } from './npm-archives.ts'
import { PYRIGHT_WORKER, splitWorker } from './pyright.ts'
import { keepLargeFunctionsUnoptimised } from './ruff.ts'
import { isDropped } from './trim.ts'

/**
 * Makes the files from which the editor knows Python, in a separate folder. The page loads them after everything else.
 */
const out = (name: string): string => path.join(EDITOR, name)

/** Modules with which the sandbox replaces packages that have compiled parts. */
const STAND_INS = { bcrypt: 'bcrypts.py', greenlet: 'greenlets.py', uvloop: 'uvloops.py' }
/** Those of which the stand-ins are no modules of their own, so they have stubs. */
const STUBS = path.join(ROOT, 'tools/sandbox/stubs')
const standIn = (name: string): string => path.join(ROOT, 'python', 'faultline', 'packages', name)
/** The `lab` fixture, which a check can name as the type of its argument. */
const LAB = path.join(ROOT, 'python', 'faultline', 'lab')
const labModules = (): string[] => listFiles(LAB).filter((name) => name.endsWith('.py'))

const OWN = ['editor-step.ts', 'pyright.ts', 'ruff.ts', 'trim.ts'].map((name) => path.join(ROOT, 'tools/sandbox', name))
/** The stubs that Pyright's bundle had in it. */
const TYPESHED = path.join(CACHE, 'typeshed.json')

export function editorProgramsStep(): Step {
  return {
    name: 'Ruff and Pyright',
    inputs: [RUFF.integrity, PYRIGHT.integrity, ...OWN.map(sha256File)],
    outputs: [...['pyright.js', 'ruff.js', 'ruff_wasm_bg.wasm', 'LICENSES.txt'].map(out), TYPESHED],
    run() {
      const ruff = readNpmPackage(RUFF)
      const pyright = readNpmPackage(PYRIGHT)
      writeAtomic(out('ruff.js'), ruff('package/ruff_wasm.js'))
      writeAtomic(out('ruff_wasm_bg.wasm'), keepLargeFunctionsUnoptimised(ruff('package/ruff_wasm_bg.wasm')))
      const { code, typeshed } = splitWorker(pyright(PYRIGHT_WORKER).toString('utf8'))
      writeAtomic(out('pyright.js'), code)
      writeAtomic(
        out('LICENSES.txt'),
        [
          `${RUFF.name}\n\n${ruff('package/LICENSE').toString('utf8')}`,
          `${PYRIGHT.name}\n\n${pyright('package/LICENSE.txt').toString('utf8')}\n${pyright(`${PYRIGHT_WORKER}.LICENSE.txt`).toString('utf8')}`,
          `typeshed\n\n${typeshed['/typeshed/LICENSE']}`,
        ].join('\n\n'),
      )
      writeAtomic(TYPESHED, JSON.stringify(typeshed))
    },
  }
}

export function editorSourcesStep(): Step {
  return {
    name: 'Python for the editor',
    inputs: [
      LOCK,
      // An installed package zips the sources again, and has to get the same bytes.
      path.join(ROOT, 'node_modules/fflate/package.json'),
      path.join(ROOT, 'src/publish/site/pack-editor.ts'),
      ...OWN,
      ...Object.values(STAND_INS).map(standIn),
      ...labModules().map((name) => path.join(LAB, name)),
    ]
      .map(sha256File)
      .concat(hashFolder(STUBS), RUFF.integrity, PYRIGHT.integrity, ...WHEEL_PACKS.map(({ sha256 }) => sha256)),
    outputs: ['sources.zip', 'manifest.json'].map(out),
    async run(progress) {
      // Imported here because they are slow to load, and most set-ups have nothing to do.
      const { zipSources } = await import('../../src/publish/site/split-sources.ts')
      const { describeUnpackedEditor } = await import('../../src/publish/site/pack-editor.ts')
      const typeshed = JSON.parse(fs.readFileSync(TYPESHED, 'utf8')) as Record<string, string>
      const archive = zipSources(sourcesOf(readLock(), typeshed))
      writeAtomic(out('sources.zip'), archive)
      writeAtomic(out('manifest.json'), JSON.stringify(describeUnpackedEditor(EDITOR)))
      progress.note(`sources and stubs ${megabytes(archive.length)}`)
    },
  }
}

/** boto3 makes its clients and resources at run time, so no source has their methods. */
const BOTO3 = {
  '__init__.pyi': `from typing import Any

from boto3.session import Session as Session

DEFAULT_SESSION: Session | None

def setup_default_session(**kwargs: Any) -> None: ...
def set_stream_logger(name: str = "boto3", level: int = 10, format_string: str | None = None) -> None: ...
def client(service_name: str, *args: Any, **kwargs: Any) -> Any: ...
def resource(service_name: str, *args: Any, **kwargs: Any) -> Any: ...
`,
  'session.pyi': `from typing import Any

class Session:
    def __init__(self, *args: Any, **kwargs: Any) -> None: ...
    @property
    def region_name(self) -> str: ...
    def get_credentials(self) -> Any: ...
    def client(self, service_name: str, *args: Any, **kwargs: Any) -> Any: ...
    def resource(self, service_name: str, *args: Any, **kwargs: Any) -> Any: ...
    def __getattr__(self, name: str) -> Any: ...
`,
}

/** Returns the sandbox's packages as sources and stubs, and the stubs of the standard library. */
function sourcesOf(wheels: readonly LockedWheel[], typeshed: Readonly<Record<string, string>>): Entry[] {
  const entries = new Map<string, Uint8Array>()
  const add = (name: string, content: Uint8Array) => entries.set(name, content)
  for (const wheel of wheels) {
    const files = unzipSync(fs.readFileSync(wheelPath(wheel)), { filter: ({ name }) => isSource(name) })
    for (const [name, content] of Object.entries(files)) add(`site-packages/${name}`, content)
  }
  for (const pack of WHEEL_PACKS)
    for (const [name, content] of stubsOf(fs.readFileSync(wheelPath(pack)))) add(`site-packages/${name}`, content)
  for (const [module, file] of Object.entries(STAND_INS))
    add(`site-packages/${module}.py`, fs.readFileSync(standIn(file)))
  for (const name of listFiles(STUBS)) add(`site-packages/${name}`, fs.readFileSync(path.join(STUBS, name)))
  add('site-packages/faultline/__init__.py', new Uint8Array())
  for (const name of labModules()) add(`site-packages/faultline/lab/${name}`, fs.readFileSync(path.join(LAB, name)))
  // FastAPI describes each parameter by a call of this class. As `Any`, it is not type-checked a thousand times after
  // each keystroke.
  add('site-packages/annotated_doc/__init__.pyi', strToU8('from typing import Any\n\nDoc: Any\n'))
  for (const [name, stub] of Object.entries(BOTO3)) add(`site-packages/boto3/${name}`, strToU8(stub))
  // The stubs of psycopg2-binary are those of psycopg2.
  const names = new Set(wheels.map(({ name }) => name.replace(/-binary$/, '')))
  for (const [file, text] of Object.entries(typeshed)) {
    const stubsFor = /^\/typeshed\/stubs\/([^/]+)\//.exec(file)?.[1]
    if (stubsFor === undefined || names.has(stubsFor.toLowerCase().replaceAll(/[-_.]+/g, '-')))
      add(file.slice(1), strToU8(text))
  }
  return [...entries]
}

/** A package's stubs, and the sources of only those modules that have none. */
function stubsOf(wheel: Uint8Array): [string, Uint8Array][] {
  const files = unzipSync(wheel, {
    filter: ({ name }) => /\.pyi?$|\/py\.typed$/.test(name) && !NOT_IMPORTED.test(name),
  })
  return Object.entries(files).filter(([name]) => !(`${name}i` in files))
}

/** The parts of packs that services do not import. */
const NOT_IMPORTED = /\/(tests|_examples|_pyinstaller|f2py)\//

/** Tables of data, the insides of indirect dependencies, and code for servers that no lab has. Nobody needs help with them in the editor. */
const NOT_EDITED =
  /^(dns\/(rdtypes|quic)|rich\/_unicode_data|pygments\/(lexers|styles)|markdown_it\/rules_\w+|pyasn1\/codec|s3transfer|ecdsa|sqlalchemy\/dialects\/(oracle|mssql|mysql)|faststream\/(nats|confluent|specification\/asyncapi))\//

/** `py.typed` means that a package's annotations are reliable. */
function isSource(name: string): boolean {
  return (
    !NOT_EDITED.test(name) && /\.pyi?$|\/py\.typed$/.test(name) && !isDropped(name.replace(/\.pyi$|py\.typed$/, '.py'))
  )
}
