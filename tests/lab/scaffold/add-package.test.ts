import * as fc from 'fast-check'
import { parse } from 'smol-toml'
import { describe, expect, it } from 'vitest'
import type { Files } from '../../../src/contract/files.ts'
import { addRequirements } from '../../../src/lab/scaffold/add-package.ts'
import { readLab } from '../../../src/lab/read-lab.ts'

function added(own: Files, typed = 'humanize'): Files {
  const files = {
    'compose.yaml': 'services:\n  api: {build: ./api, command: python main.py}\n',
    'api/main.py': 'import json\nfrom fastapi import FastAPI\n',
    ...own,
  }
  return addRequirements(files, readLab(files).lab!.services[0]!, typed, new Set(['fastapi', 'redis']))
}
const dockerfile = (run: string): Files => ({ 'api/Dockerfile': `FROM python\nWORKDIR /app\nCOPY . .\nRUN ${run}\n` })

describe('[PG14] adding a package', () => {
  it.each([
    ['requirements.txt', 'fastapi  # web\r\nredis', 'fastapi  # web\r\nredis\r\nhumanize\r\n'],
    ['pyproject.toml', '[project]\ndependencies = ["a[b]"]\n', '[project]\ndependencies = ["a[b]", "humanize"]\n'],
    [
      'pyproject.toml',
      '[project]\ndependencies = [\n  "a"  # why ]\n]\n',
      '[project]\ndependencies = [\n  "a",  # why ]\n  "humanize",\n]\n',
    ],
    ['pyproject.toml', '[project]\nname = "a"\n', '[project]\nname = "a"\ndependencies = ["humanize"]\n'],
    [
      'pyproject.toml',
      '[tool.poetry.dependencies]\na = "^1"\n',
      '[tool.poetry.dependencies]\na = "^1"\nhumanize = "*"\n',
    ],
    ['Pipfile', '[packages]\n', '[packages]\nhumanize = "*"\n'],
  ])('edits %s %j', (name, before, after) => {
    expect(added({ [`api/${name}`]: before })).toEqual({ [`api/${name}`]: after })
  })

  it('keeps any layout of a TOML array valid', async () => {
    const gap = fc.constantFrom('', ' ', '\n', '\r\n\t', ' # "x", ]\n  ')
    const item = fc.tuple(gap, fc.constantFrom('"a"', "'b[c]>=1'", `"d; os_name == \\"posix\\""`), gap)
    await fc.assert(
      fc.property(fc.array(item, { maxLength: 3 }), fc.boolean(), gap, (items, hasComma, end) => {
        const list = items.map((one) => one.join('')).join(',') + (hasComma && items.length > 0 ? ',' : '')
        const before = `[tool.x]\ndependencies = []\n[project]\ndependencies = [${list}${end}]\n`
        const expected = parse(before) as { project: { dependencies: string[] } }
        expected.project.dependencies.push('humanize')
        expect(parse(added({ 'api/pyproject.toml': before })['api/pyproject.toml'] as string)).toEqual(expected)
      }),
      { seed: 1, numRuns: 100 },
    )
  })

  it('edits the list that the Dockerfile installs', () => {
    const lists = { 'api/requirements.txt': 'a\n', 'api/requirements/base.txt': 'b\n' }
    expect(added({ ...lists, ...dockerfile('pip install -r requirements/base.txt') })).toEqual({
      'api/requirements/base.txt': 'b\nhumanize\n',
    })
  })

  it('edits a Dockerfile that names its packages itself', () => {
    expect(added(dockerfile('pip install redis'))['api/Dockerfile']).toMatch(/redis\nRUN pip install .*"humanize"\n$/)
  })

  it('starts a list with what the code imports, and takes a pasted command', () => {
    expect(added({}, ' pip install humanize "arrow>=1" ')).toEqual({
      'api/requirements.txt': 'fastapi\nhumanize\narrow>=1\n',
    })
  })

  it.each([
    [{}, '', 'Enter the name of a package'],
    [{}, 'a @ https://files.example/a.whl', 'Enter the name of a package'],
    [{ 'api/requirements.txt': '\nHumanize<4\n' }, 'humanize', 'api/requirements.txt:2 already requires humanize'],
    [{ 'api/pyproject.toml': '[project\n' }, 'humanize', 'api/pyproject.toml:1: not valid TOML'],
    [{ 'api/requirements.txt': 'a==1 --hash=sha256:00\n' }, 'humanize', 'Add humanize there, with its hash'],
  ])('explains what it cannot do: %j %s', (files, typed, words) => expect(() => added(files, typed)).toThrow(words))
})
