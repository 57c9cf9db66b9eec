import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { findCircle } from '../circle.ts'

/**
 * The folders of python/faultline in order. Each may import only itself and those before it, even inside functions, so
 * there are no cycles.
 */
const LAYERS = [
  'core',
  'threads',
  'tls',
  'net',
  'eventloop',
  'emulation',
  'processes',
  'packages',
  'patches',
  'functions',
  'tracing',
  'observer',
  'debugger',
  'program',
]
/** Modules that connect the layers. No layer may import them. */
const ABOVE = ['preload', 'preimport', 'selftest', 'lab', 'plugin', 'inspection']

const ROOT = path.resolve(import.meta.dirname, '../../python/faultline')

interface Import {
  file: string
  line: number
  module: string
}

/** Returns the package's modules that a file imports, named from the package's root: `core.machine`. */
function importsOf(file: string, text: string): Import[] {
  const folder = file.split('/').slice(0, -1)
  const found: Import[] = []
  const statements =
    /^[ \t]*(?:from[ \t]+(?<from>[.\w]+)[ \t]+import[ \t]+(?:\((?<several>[^)]*)\)|(?<names>[^\n#]*))|import[ \t]+(?<plain>[^\n#]*))/gm
  for (const match of withoutTexts(text).matchAll(statements)) {
    const { from, several, names, plain } = match.groups!
    const line = text.slice(0, match.index).split('\n').length
    for (const name of (several ?? names ?? plain ?? '')
      .split(',')
      .map((part) => part.trim().split(/\s/)[0]!)
      .filter(Boolean)) {
      const module = from === undefined ? name : absolute(folder, from, name)
      if (from?.startsWith('.')) found.push({ file, line, module })
      else if (module.startsWith('faultline.')) found.push({ file, line, module: module.slice('faultline.'.length) })
    }
  }
  return found
}

/** Empties Python's triple-quoted strings, because they may contain programs. */
const withoutTexts = (text: string): string =>
  text.replace(/("""|''')[\s\S]*?\1/g, (quoted) => quoted.replace(/[^\n]/g, ' '))

/** Resolves relative imports: `from ..core import machine` in net/x.py means core.machine. */
function absolute(folder: string[], from: string, name: string): string {
  const dots = /^\.*/.exec(from)![0].length
  const start = dots === 0 ? [] : folder.slice(0, folder.length - (dots - 1))
  return [...start, ...from.slice(dots).split('.'), name].filter(Boolean).join('.')
}

function violation({ file, line, module }: Import): string | null {
  const [own, part] = [file, module].map((name) => name.replace(/\.py$/, '').split(/[./]/)[0]!) as [string, string]
  if (ABOVE.includes(own) || own === '__init__') return null
  const where = `python/faultline/${file}:${line} imports ${module}`
  if (!LAYERS.includes(own)) return `${where}: ${own} is no layer; add it to the list`
  return LAYERS.slice(0, LAYERS.indexOf(own) + 1).includes(part)
    ? null
    : `${where}: ${own} may import ${LAYERS.slice(0, LAYERS.indexOf(own)).join(', ') || 'no other folder'}`
}

const imports = (): Import[] => files.flatMap((file) => importsOf(file, fs.readFileSync(path.join(ROOT, file), 'utf8')))
const files = fs
  .readdirSync(ROOT, { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll('\\', '/'))
  .filter((name) => name.endsWith('.py'))
  .sort()

/** Returns the file of a module, or of a name in a module. */
const fileOf = (module: string): string | undefined =>
  [module, module.replace(/\.[^.]+$/, '')]
    .map((name) => `${name.replaceAll('.', '/')}.py`)
    .find((file) => files.includes(file))

describe('the layers of python/faultline', () => {
  it('import only those before them', () => {
    expect(imports().length).toBeGreaterThan(100)
    expect(
      imports()
        .map(violation)
        .filter((found) => found !== null),
    ).toEqual([])
  })

  it('have no file that is needed by what it needs', () => {
    const targets = Map.groupBy(imports(), ({ file }) => file)
    const edges = [...targets].map(
      ([file, its]) => [file, its.map(({ module }) => fileOf(module)).filter((found) => found !== undefined)] as const,
    )
    expect(edges.flatMap(([, found]) => found).length).toBeGreaterThan(100)
    expect(findCircle(new Map(edges))).toBeNull()
  })

  it('have each file in one of them', () => {
    expect(
      files
        .map((file) => file.replace(/\.py$/, '').split('/')[0])
        .filter((part) => !['__init__', ...LAYERS, ...ABOVE].includes(part!)),
    ).toEqual([])
  })

  it.each([
    ['core/machine.py', 'from . import signals, strands', null],
    [
      'core/machine.py',
      '    from ..program.exit import end_program  # only when it is called',
      'program.exit.end_program',
    ],
    ['net/sockets.py', 'from .. import (\n    core,\n    eventloop,\n)', 'eventloop'],
    ['tls/install.py', 'import sys, faultline.net.sockets as sockets', 'net.sockets'],
    ['threads/locks.py', 'from faultline.patches import anyio', 'patches.anyio'],
    ['program/pip.py', 'from .. import preload', 'preload'],
    ['new/file.py', 'from ..core import machine', 'core.machine'],
    ['net/sockets.py', '"""\nfrom ..program import exit\n"""\n# from ..program import exit\nimport socket', null],
  ])('%s: %j', (file, source, module) => {
    const found = importsOf(file, `import os\n${source}\n`)
      .map(violation)
      .filter((one) => one !== null)
    expect(found).toHaveLength(module === null ? 0 : 1)
    if (module !== null) expect(found[0]).toMatch(new RegExp(`^python/faultline/${file}:2 imports ${module}: `))
  })
})
