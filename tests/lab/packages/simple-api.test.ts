import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { chooseFile } from '../../../src/lab/packages/install/choose-file.ts'
import { readProjectPage } from '../../../src/lab/packages/install/simple-api.ts'
import { escapeHtml } from '../../../src/lib/escape-html.ts'

const PAGE = 'https://index.example/simple/a/'
const JSON_TYPE = 'application/vnd.pypi.simple.v1+json'
const HASH = 'ab'.repeat(32)
const RUNS = { seed: 1, numRuns: 200 }

describe("[PG15] a project's page", () => {
  it('says the same in HTML as in JSON', async () => {
    const file = fc.record({
      filename: fc.stringMatching(/^a-[\w+!]{1,9}\.whl$/),
      python: fc.string(),
      yanked: fc.boolean(),
    })
    await fc.assert(
      fc.property(fc.array(file), (files) => {
        const links = files.map(
          ({ filename, python, yanked }) =>
            `<A data-requires-python="${escapeHtml(python)}"\nHREF='/f/${filename}#sha256=${HASH}' ${yanked ? 'data-yanked' : ''}>x</A>`,
        )
        const listed = files.map(({ filename, python, yanked }) => ({
          ...{ filename, url: `/f/${filename}`, hashes: { sha256: HASH } },
          ...{ 'requires-python': python, yanked },
        }))
        const read = readProjectPage(links.join('<!-- <a href="/no.whl"> -->'), 'text/html', PAGE)
        expect(read).toHaveLength(files.length)
        expect(read).toEqual(readProjectPage(JSON.stringify({ files: listed }), JSON_TYPE, PAGE))
      }),
      RUNS,
    )
  })

  it('may be anything, as may the version that is asked for', async () => {
    const pieces = [
      '<a ',
      'href=',
      '"',
      "'",
      '>',
      '<base ',
      '&#x3e;',
      '//',
      'a-1.0.tar.gz',
      'a-x.zip',
      '<!--',
      '%',
      ' ',
    ]
    const html = fc.array(fc.constantFrom(...pieces), { maxLength: 30 }).map((all) => all.join(''))
    const entry = fc.dictionary(fc.constantFrom('url', 'filename', 'hashes', 'requires-python'), fc.jsonValue())
    await fc.assert(
      fc.property(
        html,
        fc.array(entry),
        fc.stringMatching(/^(==|~=|<|===)[\w.*]{1,5}$/),
        (text, entries, specifier) => {
          const files = [
            ...readProjectPage(`<a href=a-1.0.zip>${text}`, 'text/html', PAGE)!,
            ...readProjectPage(JSON.stringify({ files: entries }), JSON_TYPE, PAGE)!,
          ]
          expect(chooseFile({ name: 'a', specifier, hashes: null, pin: undefined }, files)).toHaveProperty('reason')
        },
      ),
      RUNS,
    )
  })

  it('follows <base> and the older name for metadata, and links only to the web', () => {
    const html = `<base href="https://files.example/x/"><a href="a-1%2Bb.zip" data-dist-info-metadata=sha256=${HASH}>
      <a href="file:///a-1.zip">`
    expect(readProjectPage(html, 'text/html', PAGE)).toMatchObject([
      { filename: 'a-1+b.zip', url: 'https://files.example/x/a-1%2Bb.zip', sha256: '', metadataSha256: HASH },
    ])
  })

  it.each([
    ['{"meta": {"api-version": "2.0"}, "files": []}', JSON_TYPE],
    ['<meta name="pypi:repository-version" content="2.0">', 'text/html'],
    ['{', JSON_TYPE],
    ['Sign in', 'text/plain'],
  ])('is not %s', (text, type) => expect(readProjectPage(text, type, PAGE)).toBeNull())
})
