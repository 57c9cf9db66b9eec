import { describe, expect, it } from 'vitest'
import { labUrl, explainMissingPort } from '../../../src/page/panels/preview/address.ts'
import { rewriteLocationAccess } from '../../../src/page/panels/preview/rewrite-location.ts'
import { moduleGraph } from '../../../src/page/panels/preview/modules.ts'
import { lab } from './harness/lesson.ts'

describe('[V2] a script of a page', () => {
  it.each([
    ["location.href = '/a'", "labLocation.href = '/a'"],
    ["location = '/a'", "labLocation = '/a'"],
    ["if (x) location = '/a'", "if (x) labLocation = '/a'"],
    ["window.location='/a'", "labLocation='/a'"],
    ['top.location.replace(x)', 'labLocation.replace(x)'],
    ['`ws://${location.host}/ws`', '`ws://${labLocation.host}/ws`'],
    ["new URL('/ws', location)", "new URL('/ws', labLocation)"],
    ["new URL('/ws', window.location)", "new URL('/ws', labLocation)"],
    ['document.location.reload()', 'labLocation.reload()'],
  ])('%s has the location of the lab', (script, then) => expect(rewriteLocationAccess(script)).toBe(then))

  it.each([
    'order.location = 1',
    'const location = useLocation(); location.pathname',
    'function at(location) { return location.href }',
    'const { location } = order; location.host',
    'map((location) => location.hash)',
    'if (location == null) {}',
    'my_location.href',
    '{ location: 1 }',
  ])('%s keeps its own', (script) => expect(rewriteLocationAccess(script)).toBe(script))
})

describe('[V1] the modules of a page', () => {
  const graph = (files: Record<string, string>, bare = {}) => {
    const asked: string[] = []
    return {
      asked,
      ...moduleGraph(async (url) => {
        asked.push(url)
        return files[url] ?? null
      }, bare),
    }
  }
  it('are each loaded once, cycles too, their imports written as whole addresses', async () => {
    const { link, asked, importMap } = graph({
      'http://web:8000/a.js': "import{b}from'./lib/b.js';export const a = b",
      'http://web:8000/lib/b.js': "import * as a from '../a.js'\nexport { c } from './c.js'\nexport const b = 1",
      'http://web:8000/lib/c.js': 'export const c = import.meta.url',
    })
    expect(await link("import d, { a } from '/a.js'\nimport('./a.js')", 'http://web:8000/')).toBe(
      'import d, { a } from "http://web:8000/a.js"\nimport("http://web:8000/a.js")',
    )
    expect(asked).toEqual(['http://web:8000/a.js', 'http://web:8000/lib/b.js', 'http://web:8000/lib/c.js'])
    const { imports } = JSON.parse(importMap()) as { imports: Record<string, string> }
    expect(decodeURIComponent(imports['http://web:8000/lib/b.js']!)).toContain(
      'import * as a from "http://web:8000/a.js"\nexport { c } from "http://web:8000/lib/c.js"',
    )
    expect(decodeURIComponent(imports['http://web:8000/lib/c.js']!)).toContain(
      'export const c = "http://web:8000/lib/c.js"',
    )
  })

  it('keep their strings, comments and regular expressions', async () => {
    const { link, asked } = graph({})
    const text = [
      `const hint = "then import './a.csv' here"`,
      "// import './b.js'",
      "/* export * from './c.js' */",
      "const where = `import.meta.url, import('./d.js')`",
      "const pattern = /import './",
      "loader.import('./e.js'); import('./' + name); import.meta.urls",
    ].join('\n')
    expect(await link(text, 'http://web:8000/')).toBe(text)
    expect(asked).toEqual([])
  })

  it.each([
    ["import { größe /* cm */ } from './a.js'", 'import { größe /* cm */ } from "http://web:8000/a.js"'],
    ["import(/* later */ './a.js' )", 'import(/* later */ "http://web:8000/a.js" )'],
    ['import(`./a.js`)', 'import("http://web:8000/a.js")'],
    ["export * from './a.js'", 'export * from "http://web:8000/a.js"'],
    ["import('./a.json', { with: { type: 'json' } })", `import("http://web:8000/a.json", { with: { type: 'json' } })`],
    ["import(new URL('a.js', import.meta.url))", `import(new URL('a.js', "http://web:8000/"))`],
    ["import './a.js'; }", "import './a.js'; }"],
  ])('link %s', async (text, linked) => {
    expect(await graph({}).link(text, 'http://web:8000/')).toBe(linked)
  })

  it('have the names of the page’s import map; what is not there is left to fail', async () => {
    const { link, importMap } = graph(
      { 'http://web:8000/tea.js': '' },
      { tea: 'http://web:8000/tea.js', 'lib/': 'http://web:8000/lib/' },
    )
    expect(await link("import 'tea'; import 'lib/x.js'; import 'react'", 'http://web:8000/')).toBe(
      'import "http://web:8000/tea.js"; import "http://web:8000/lib/x.js"; import "react"',
    )
    expect(Object.keys((JSON.parse(importMap()) as { imports: object }).imports)).toEqual(['http://web:8000/tea.js'])
  })
})

describe('an address in the bar', () => {
  it.each([
    [
      'orders',
      'orders does not listen on port 80, the default for a URL without a port. It listens on 8001: http://orders:8001/',
    ],
    [
      'http://payments/docs',
      'payments does not listen on port 80, the default for a URL without a port. It listens on 8002: http://payments:8002/docs',
    ],
    ['orders:8001', ''],
    ['orders:9', ''],
    ['nobody', ''],
  ])('%s', (typed, problem) => expect(explainMissingPort(labUrl(typed)!, lab.services)).toBe(problem))
})
