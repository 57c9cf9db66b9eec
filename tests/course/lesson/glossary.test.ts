import { describe, expect, it } from 'vitest'
import { explainTerms, nameTerms, plainText, readGlossary } from '../../../src/course/lesson/glossary.ts'
import type { SourceProblem } from '../../../src/contract/lab.ts'

const termsIn = (source: string) => nameTerms(readGlossary(source, []))
const TERMS = termsIn(
  'terms:\n  - term: partition\n    also: [partitions]\n    means: A part of a <topic>.\n  - term: offset\n    means: A number.\n',
)
const section = (id: string, html: string) => ({ id, title: id, html })

describe('[K2] terms in a text', () => {
  it('are explained where they are first used, in whatever form, and only there', () => {
    const { prose, used } = explainTerms(
      [section('a', '<p>Two Partitions, one partition.</p>'), section('b', '<p>A partition.</p>')],
      TERMS,
    )
    expect(prose[0]!.html).toBe(
      '<p>Two <span class="kept"><button type="button" class="term" popovertarget="term-partition">Partitions</button>,</span> one partition.</p>' +
        '<div popover id="term-partition" class="explained"><strong>partition</strong> A part of a &lt;topic&gt;.</div>',
    )
    expect(prose[1]!.html).toBe('<p>A partition.</p>')
    expect(used.map(({ term }) => term)).toEqual(['partition'])
  })

  it('[D70] have an explanation each, whatever their letters', () => {
    const terms = termsIn(
      `terms: [${['очередь', 'брокер', 'C++', 'C#'].map((term) => `{term: "${term}", means: x}`).join()}]`,
    )
    const { prose } = explainTerms([section('a', '<p>Очередь, брокер, C++ и C#</p>')], terms)
    const ids = [...prose[0]!.html.matchAll(/popover id="term-(.*?)"/g)].map(([, id]) => id)
    expect(ids).toEqual(['очередь', 'брокер', 'c', 'c-2'])
  })

  it('match in capitals only if they are acronyms', () => {
    const terms = termsIn('terms:\n  - term: REST\n    means: A style.\n')
    const { prose } = explainTerms([section('a', '<p>The rest is REST</p>')], terms)
    expect(prose[0]!.html).toMatch(/^<p>The rest is <button [^>]+>REST</)
  })

  it('keep what follows them on their line, also behind an emphasis', () => {
    expect(explainTerms([section('a', '<p>An <em>offset</em>.</p>')], TERMS).prose[0]!.html).toMatch(
      /<em><span class="kept"><button [^>]+>offset<\/button>\.<\/span><\/em><\/p>/,
    )
  })

  it('leave a space behind them at the end of their line', () => {
    expect(explainTerms([section('a', '<p>One partition more</p>')], TERMS).prose[0]!.html).toContain(
      'partition</button> more',
    )
  })

  it('stay as they are in code, links, headings and longer words', () => {
    const html =
      '<h3>offset</h3><p><a href="#" title="offset">an <em>offset</em></a> <code>offset</code> offsets offset-based</p><pre><span>offset</span></pre>'
    expect(explainTerms([section('a', html)], TERMS).prose[0]!.html).toBe(html)
  })
})

it('[K2] a mistake in the glossary is told with its line', () => {
  const problems: SourceProblem[] = []
  readGlossary('terms:\n  - term: seed\n    means: A number.\n  - term: Seed\n    meens: Twice.\n', problems)
  expect(problems).toMatchObject([{ file: 'glossary.yaml', line: 5, key: 'terms.1.meens' }])
  problems.length = 0
  readGlossary('terms:\n  - term: seed\n    means: A number.\n  - term: Seed\n    means: Twice.\n', problems)
  expect(problems).toMatchObject([{ file: 'glossary.yaml', line: 4, message: '"seed" is defined twice' }])
})

it('[K3] search reads a text as a reader does', () => {
  expect(plainText('<p>One &amp; two</p><ul><li>a<code>b</code></li><li>c</li></ul>')).toBe('One & two ab c')
})
