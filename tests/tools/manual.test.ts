import fs from 'node:fs'
import path from 'node:path'
import type { Command } from 'commander'
import { describe, expect, it } from 'vitest'
import { makeProgram } from '../../src/cli/program/index.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { atHeading, manualReferences, manualRoute } from '../../src/lib/manual.ts'
import { isForContributors, manualFiles, readPage } from '../../tools/manual/pages.ts'
import { renderManual } from '../../tools/manual/render.ts'
import { foundIn, secretLines } from '../cli/solution-lines.ts'

const glob = (pattern: string): string[] =>
  fs.globSync(pattern, { cwd: ROOT }).map((file) => file.replaceAll(path.sep, '/'))
const { pages, contents } = renderManual((file) => file)
const routes = new Set(
  pages.flatMap(({ route, sections }) => [route, ...sections.map(({ id }) => atHeading(route, id))]),
)

describe('the manual of a site', () => {
  it('has every page for users at a route of its own, with one title', () => {
    expect(glob('docs/**/*.md').filter((file) => routes.has(manualRoute(file)) === isForContributors(file))).toEqual([])
    expect(new Set(pages.map(({ route }) => route)).size).toBe(pages.length)
    expect(pages.filter(({ sections }) => sections.findLastIndex(({ level }) => level === 1) !== 0)).toEqual([])
  })

  it('takes its contents from the index', () => {
    expect(contents[0]!.entries).toContainEqual({ route: '/manual/learning/course', title: 'Take the course' })
    expect(contents.filter(({ entries }) => entries.length === 0)).toEqual([])
  })

  it('lists the changelog in its contents', () => {
    expect(contents.flatMap(({ entries }) => entries)).toContainEqual({
      route: '/manual/changelog',
      title: 'Changelog',
    })
  })

  it('names a page by its title where the docs name its file', () => {
    expect(readPage('docs/CLI.md')).toContain('[teaching/GRADING.md](')
    const html = pages.flatMap(({ sections }) => sections.map((section) => section.html)).join('')
    expect(html).toContain('Grades a class (<a href="#/manual/teaching/grading">Grade a class</a>)')
    expect(html).not.toContain('>undefined</a>')
  })

  it('keeps an option on one line', () => {
    expect(pages.find(({ route }) => route === manualRoute('docs/CLI.md'))!.sections[0]!.html).toContain(
      '<code>npx faultline COMMAND <span data-option>--help</span></code>',
    )
  })

  it('has no dead link', () => {
    const html = pages.flatMap(({ sections }) => sections.map((section) => section.html)).join('')
    const links = html.match(/(?<=href=")(?!https?:|mailto:)[^"]*/g)!
    expect(links.length).toBeGreaterThan(270)
    expect(links.filter((link) => !routes.has(decodeURI(link.slice(1))))).toEqual([])
  })

  it('has no line of the solutions of drills and exams', () => {
    const lines = secretLines(glob('lessons/*/*/tasks').map((tasks) => path.dirname(tasks)))
    expect(lines.length).toBeGreaterThan(100)
    expect(manualFiles().pages.flatMap((file) => foundIn(file, readPage(file), lines))).toEqual([])
  })
})

describe('references to the manual', () => {
  const lines = glob('{src,python}/**/*.{ts,tsx,mjs,py,sh,yml}').flatMap((file) =>
    readPage(file)
      .split('\n')
      .flatMap((text, i) => (/(?<![\w/.-])docs\/\S+\.md/.test(text) ? [{ where: `${file}:${i + 1}`, text }] : [])),
  )

  it('name a page and a heading that exist', () => {
    expect(lines.length).toBeGreaterThan(40)
    const isDead = (text: string) =>
      manualReferences(text).some(({ file, anchor }) => !routes.has(manualRoute(file, anchor)))
    expect(lines.filter(({ text }) => isDead(text))).toEqual([])
  })

  it('are written in a form that gets a link', () => {
    const isComment = (text: string) => /^\s*(\/?\*|\/\/|#)/.test(text)
    // Docstrings cite the spec, which is no page of the manual.
    const citesSpec = (where: string, text: string) => where.startsWith('python/') && text.includes('docs/SPEC.md')
    const messages = lines.filter(
      ({ where, text }) => !isComment(text) && !citesSpec(where, text) && !where.startsWith('src/lib/manual.ts'),
    )
    expect(messages.filter(({ text }) => manualReferences(text).length === 0)).toEqual([])
  })

  it("leave a project's own docs and other sites alone", () => {
    expect(manualReferences('docs/pigeon.md, docs/API.md, https://example.org/docs/CLI.md')).toEqual([])
  })

  it('in the help are followed by the ending that says where the docs are', () => {
    const all = (command: Command): Command[] => [command, ...command.commands.flatMap(all)]
    const lost = all(makeProgram(() => {})).filter((command) => {
      let help = ''
      command.configureOutput({ writeOut: (text) => void (help += text) }).outputHelp()
      return manualReferences(help).length > 0 && !help.includes('Exit code:')
    })
    expect(lost.map((command) => command.name())).toEqual([])
  })
})
