import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { listDeployments } from '../../../src/page/sittings/stores/deployments.ts'
import { fileRows } from '../../../src/page/workbench/files/file-rows.ts'
import {
  findInFiles,
  MAX_MATCHED_LINES,
  type FileMatches,
  type Query,
} from '../../../src/page/workbench/files/find-in-files.ts'

it('[U38] the tree lists folders first, in natural order, and only what expanded folders contain', () => {
  const paths = ['compose.yaml', 'shop/v10.py', 'shop/v2.py', 'shop/db/a.sql', 'shop-old/main.py', 'Dockerfile']
  expect(fileRows(paths, (folder) => folder === 'shop').map(({ id, level }) => `${level} ${id}`)).toEqual([
    '1 shop',
    '2 shop/db',
    '2 shop/v2.py',
    '2 shop/v10.py',
    '1 shop-old',
    '1 compose.yaml',
    '1 Dockerfile',
  ])
})

describe('[U38] search in all files', () => {
  const search = (texts: Record<string, string>, query: Partial<Query>) =>
    findInFiles(texts, { text: '', matchesCase: false, isPattern: false, ...query }) as FileMatches
  const places = ({ files }: FileMatches) =>
    files.flatMap(({ path, lines }) => lines.map(({ line }) => `${path}:${line}`))
  const texts = { 'b.py': 'Price = 1\n\n    price(a.b) + price\n', 'a.py': '\uFEFFprice\r\naxb\r\n' }

  it('takes text literally and in any case, unless told otherwise', () => {
    expect(places(search(texts, { text: 'price' }))).toEqual(['a.py:1', 'b.py:1', 'b.py:3'])
    expect(places(search(texts, { text: 'Price', matchesCase: true }))).toEqual(['b.py:1'])
    expect(places(search(texts, { text: 'a.b' }))).toEqual(['b.py:3'])
    expect(places(search(texts, { text: 'a.b', isPattern: true }))).toEqual(['a.py:2', 'b.py:3'])
    expect(places(search(texts, { text: '^price$|^$', isPattern: true }))).toEqual(['a.py:1', 'b.py:2'])
  })

  it('shows a line without its indentation, and a long one from just before the match', () => {
    expect(search(texts, { text: 'price' }).files[1]!.lines[1]).toEqual({
      line: 3,
      range: [4, 9],
      pieces: ['', 'price', '(a.b) + ', 'price', ''],
    })
    const { pieces } = search({ a: `${'x'.repeat(900)}hit${'y'.repeat(900)}` }, { text: 'hit' }).files[0]!.lines[0]!
    expect(pieces.join('|')).toMatch(/^…x{14}\|hit\|y{157}$/)
  })

  it('explains a bad pattern, and says when it leaves results out', () => {
    expect(search(texts, { text: 'price(', isPattern: true })).toEqual({
      error: 'This is not a valid regular expression: unterminated group.',
    })
    const cut = (lines: number) => search({ a: 'x\n'.repeat(lines) }, { text: 'x' })
    expect([cut(MAX_MATCHED_LINES).isCut, cut(MAX_MATCHED_LINES + 1).isCut]).toEqual([false, true])
    expect(places(cut(MAX_MATCHED_LINES + 1))).toHaveLength(MAX_MATCHED_LINES)
  })

  it('finds any literal text where indexOf does', async () => {
    const property = fc.property(fc.string(), fc.string({ minLength: 1 }), fc.string(), (before, text, after) => {
      const line = before + text + after
      const { range, pieces } = search({ a: line }, { text, matchesCase: true }).files[0]!.lines[0]!
      expect([range, pieces[1]]).toEqual([[line.indexOf(text), line.indexOf(text) + text.length], text])
    })
    await fc.assert(property, { seed: 1 })
  })
})

it('[U39] one press of Deploy is one deployment, however many services it restarts', () => {
  const files = { 'shop/a.py': 'new', 'stock/b.py': null }
  const actions = ['shop', 'stock'].map(
    (process, seq) =>
      ({
        seq,
        t: 5,
        step: 1,
        process: '',
        kind: 'command',
        command: { type: 'restart', process, files },
      }) satisfies LabEvent,
  )
  expect(listDeployments({ 'shop/a.py': 'old', 'stock/b.py': 'gone' }, { actions, deployments: [] })).toEqual([
    {
      seq: 0,
      t: 5,
      isOwn: true,
      services: ['shop', 'stock'],
      changes: [
        { path: 'shop/a.py', before: 'old', after: 'new' },
        { path: 'stock/b.py', before: 'gone', after: null },
      ],
    },
  ])
})
