import * as fc from 'fast-check'
import { createEmptyDeclared, type DeclaredPackages } from '../../src/lab/packages/declared-packages.ts'
import { readProject } from '../../src/lab/packages/project-file.ts'
import { readRequirements } from '../../src/lab/packages/requirements-file.ts'
import { double, plainWords, single, type Quote, type Reading, type TextParser } from './kit.ts'

/** The package lists of a project. */
function told(read: (declared: DeclaredPackages) => void): Reading {
  const declared = createEmptyDeclared()
  read(declared)
  // The message includes what to do, or the notes of the run add it.
  return {
    value: declared,
    complaints: declared.unread.map(({ place, message }) => ({ line: place.line, message, help: message })),
  }
}

const version = fc
  .tuple(fc.constantFrom('', '==', '>=', '~='), fc.nat(30), fc.nat(30))
  .map(([sign, major, minor]) => (sign === '' ? '' : `${sign}${major}.${minor}`))
const name = plainWords.map((word) => word.replaceAll(/[^a-z]/g, ''))

const requirements: TextParser = {
  name: 'requirements.txt',
  read: (text) =>
    told((declared) =>
      readRequirements({ 'requirements.txt': text, 'more.txt': 'httpx\n' }, 'requirements.txt', declared),
    ),
  usual: fc
    .array(fc.tuple(name, version, fc.constantFrom('', '  # why', ' ; python_version >= "3.9"')), { maxLength: 5 })
    .map((all) => () => `# what it needs\n-r more.txt\n${all.map((parts) => `${parts.join('')}\n`).join('')}`),
  pieces: [
    'a',
    'fastapi',
    '==',
    '>=1',
    ',<2',
    '[x]',
    '; ',
    'python_version',
    ' < "3"',
    ' and ',
    ' or ',
    '(',
    ')',
    ' not in ',
    '-r more.txt',
    '-r requirements.txt',
    '-e .',
    '--hash=sha256:0',
    ' \\\n',
    '\n',
    '#',
    ' ',
    '"',
    '@ https://a/',
    '*',
  ],
  quotes: [],
}

const project: TextParser = {
  name: 'pyproject.toml',
  read: (text) => told((declared) => readProject({ 'pyproject.toml': text }, '', declared)),
  usual: fc
    .array(fc.tuple(name, version), { minLength: 1, maxLength: 4 })
    .map(
      (all) => (quote: Quote) =>
        `[project]\nname = ${quote('shop')}\ndependencies = [\n${all.map((parts) => `  ${quote(parts.join(''))},\n`).join('')}]\n\n[tool.poetry.dependencies]\nhttpx = ${quote('^1.2')}\n`,
    ),
  pieces: [
    '[project]',
    '[[',
    ']]',
    '[',
    ']',
    '{',
    '}',
    'dependencies',
    ' = ',
    '"a>=1"',
    "'",
    '"',
    '"""',
    ',',
    '\n',
    '.',
    '#',
    'a',
    '1',
    '^1.2',
    '\\',
    '[tool.poetry.dependencies]\n',
    'a = "~1"\n',
    ' ',
  ],
  quotes: [single!, double!],
}

export const PACKAGES = [requirements, project]
