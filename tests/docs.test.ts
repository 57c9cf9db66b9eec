import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { specPages } from '../tools/reference/spec.ts'
import { slugifyHeading } from '../src/lib/manual.ts'
import { COMMANDS } from './cli/installed/readme-commands.ts'
import { SERVE } from './cli/installed/serve-command.ts'

const ROOT = path.resolve(import.meta.dirname, '..')
const pages = [
  ...fs.globSync('*.md', { cwd: ROOT }),
  ...fs
    .readdirSync(path.join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name.replaceAll(path.sep, '/')}`),
]
const read = (page: string): string => fs.readFileSync(path.join(ROOT, page), 'utf8')

const anchorsOf = (page: string): string[] =>
  [...read(page).matchAll(/^#+ (.+)$/gm)].map(([, heading]) => slugifyHeading(heading!))

/** Matches files and folders of the project that a page mentions in `code`. */
const NAMED = /`((?:src|python|tests|tools|bench|docs|lessons|sandbox-templates)\/[\w./-]+)`/g
const isPlaceholder = (name: string): boolean => /\b(NN|NAME|AREA|SYSTEM)\b|\.\.\./.test(name)

const withoutCode = (text: string): string =>
  text.replace(/^ *```[\s\S]*?^ *```/gm, '').replace(/(?<!`)(`+)(?!`)[\s\S]*?(?<!`)\1(?!`)/g, '')

/** Returns a page's links within the project, with their targets relative to its root. */
function linksOf(page: string): { link: string; target: string; heading: string | undefined }[] {
  return [...withoutCode(read(page)).matchAll(/\]\((?!https?:|[a-z]+:)([^)\s]+)\)/g)].map(([, link = '']) => {
    const [file = '', heading] = link.split('#')
    return { link, heading, target: file === '' ? page : path.posix.join(path.posix.dirname(page), file) }
  })
}

const brokenLinks = (page: string): string[] =>
  linksOf(page)
    .filter(
      ({ target, heading }) =>
        !fs.existsSync(path.join(ROOT, target)) || (heading !== undefined && !anchorsOf(target).includes(heading)),
    )
    .map(({ link }) => link)

describe('the index', () => {
  it('lists every page, and leaves the pages of the spec to its index', () => {
    const listed = ['docs/README.md', 'docs/SPEC.md'].flatMap(linksOf).map(({ target }) => target)
    expect(pages.filter((page) => !['README.md', 'docs/README.md', ...listed].includes(page))).toEqual([])
  })
})

describe('the spec', () => {
  const rules = specPages().flatMap((page) => page.rules)

  it('uses each number once', () => {
    expect(rules.filter((id, i) => rules.indexOf(id) !== i)).toEqual([])
  })

  it('has no rule that no test cites', () => {
    const tests = fs.globSync('tests/**/*.{ts,tsx}', { cwd: ROOT })
    const cited = new Set(tests.flatMap((file) => read(file).match(/(?<=\[)[A-Z]+\d+(?=\])/g) ?? []))
    expect(rules.filter((id) => !cited.has(id))).toEqual([])
  })
})

describe('the docs', () => {
  // CONTRIBUTING.md lists the words to avoid.
  it.each(pages.filter((page) => page !== 'CONTRIBUTING.md'))('%s injects and clears faults', (page) => {
    expect(withoutCode(read(page)).match(/\b(arm|mend|heal)(s|ed|ing)?\b/gi)).toBeNull()
  })
  it.each(pages)('%s names only files that exist', (page) => {
    const named = [...read(page).matchAll(NAMED)].map(([, name]) => name!).filter((name) => !isPlaceholder(name))
    expect(named.filter((name) => !fs.existsSync(path.join(ROOT, name)))).toEqual([])
  })

  it.each(pages)('%s links only to what exists', (page) => {
    expect(brokenLinks(page)).toEqual([])
  })
})

it("the README's commands for instructors are those that the package's tests type", () => {
  const block = /## For instructors\n[^]*?```sh\n([^]*?)\n```/.exec(read('README.md'))![1]!
  expect(block.split('\n').map((line) => line.replace(/\s+#.*/, ''))).toEqual([...COMMANDS, SERVE])
})
