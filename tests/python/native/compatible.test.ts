import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { PositionEncoding, Workspace, type Diagnostic } from '@astral-sh/ruff-wasm-nodejs'
import { expect, it } from 'vitest'
import { findPython } from '../../../src/node/bootstrap/python.mjs'
import { readKit } from '../../../src/node/python-sources.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { MIN_PYTHON_VERSION } from '../../../src/lab/export/readme.ts'
import { folder } from '../../cli/faultline.ts'

/** An export's services run in containers, but its checks and their fixture run on the learner's own Python. */
const { plugin } = await readKit()
const fixture = Object.fromEntries(Object.entries(plugin).map(([name, text]) => [`faultline/${name}`, text]))
const folders = fs.globSync(path.join(ROOT, '{lessons/*,sandbox-templates}/*/checks'))

it('the fixture and all checks are written for the oldest Python that an export names', () => {
  // F821 finds a class that annotations name before it exists, which only Python 3.14 allows.
  const settings = { 'target-version': `py${MIN_PYTHON_VERSION.replace('.', '')}`, lint: { select: ['F821'] } }
  const ruff = new Workspace(settings, PositionEncoding.Utf16)
  const checks = fs
    .globSync(folders.map((one) => `${one}/*.py`))
    .map((file) => [file, fs.readFileSync(file, 'utf8')] as const)
  const problems = [...Object.entries(fixture), ...checks].flatMap(([name, text]) =>
    (ruff.check(text) as Diagnostic[]).map(({ message, start_location: at }) => `${name}:${at.row}: ${message}`),
  )
  expect(problems.filter((problem) => !/Undefined name `[a-z]/.test(problem))).toEqual([])
})

/** Imports every module, because the fixture loads some only when a check needs them. */
const IMPORT_ALL = `
import builtins, importlib, pathlib, re, sys
for file in pathlib.Path('faultline').glob('[a-z]*.py'):
    if file.stem not in ('kafka', 'rabbitmq'):  # These need the brokers' clients.
        importlib.import_module(f'faultline.{file.stem}')
sys.path += sys.argv[1:]  # A milestone of the project also has the helpers of the earlier ones.
for checks in sys.argv[1:]:
    names = {file.stem: file.read_text('utf-8') for file in pathlib.Path(checks).glob('*.py')}
    for placeholder in re.findall('drawn_[a-z_]+', ''.join(names.values())):  # An export has values in their place.
        setattr(builtins, placeholder, 1)
    sys.path.insert(0, checks)
    for name in names:
        importlib.import_module(name)
    sys.path.remove(checks)
    for name in names:
        del sys.modules[name]
`

it('the fixture and the checks of all lessons load on CPython', (context) => {
  const [python = '', ...args] = findPython()
  const probe = `import pytest, sys; assert sys.version_info >= (${MIN_PYTHON_VERSION.replace('.', ', ')})`
  if (spawnSync(python, [...args, '-c', probe]).status !== 0)
    context.skip(`needs Python ${MIN_PYTHON_VERSION} or later with pytest: pip install pytest`)
  const project = folder(fixture)
  context.onTestFinished(project.remove)
  const { status, stderr } = spawnSync(python, [...args, '-B', '-c', IMPORT_ALL, ...folders], {
    cwd: project.dir,
    encoding: 'utf8',
  })
  expect([status, stderr]).toEqual([0, ''])
})

it('everything that the fixture asks for is done on real machines, or skipped with a reason', () => {
  // These continue a search, which is skipped at its start.
  const unreachable = ['next_world', 'keep_world', 'show_world']
  const asked = [
    ...Object.values(plugin)
      .join('')
      .matchAll(/ask\(\s*['"](\w+)/g),
  ].map(([, operation]) => operation!)
  const isAnswered = (operation: string) =>
    new RegExp(`^ {4}(def ${operation}\\(|${operation} =)`, 'm').test(plugin['lab_api.py']!)
  expect(asked.filter((operation) => !isAnswered(operation))).toEqual(unreachable)
})
