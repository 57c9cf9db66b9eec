import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  editsAfterReport,
  uncollectedChecks,
  withoutRemovedChecks,
} from '../../src/authoring/editing/sync-with-checks.ts'
import { continueEdition, folderToDraft, draftToFolder, readDraftNote } from '../../src/authoring/editing/draft.ts'
import { findBodyStart, withBlock, withEntry, withInline, withPoints } from '../../src/authoring/editing/edit-text.ts'
import { copyDraft, exampleDraft, projectDraft } from '../../src/authoring/editing/new-drafts.ts'
import { suggestionsAfter, type LinkableNames } from '../../src/authoring/editing/suggestions.ts'
import { buildEditorFiles, toDraftEdits, type Focus } from '../../src/authoring/editing/editor-files.ts'
import type { VariantReport } from '../../src/authoring/variant-report.ts'
import { applyEdits, getFileText, type FileEdits, type Files } from '../../src/contract/files.ts'
import { scaffold } from '../../src/lab/scaffold/index.ts'
import { around, read } from './drafts.ts'

const MAIN = 'orders/main.py'
const EXAMPLE = exampleDraft('Hello')
const ground = { start: around.templates['fastapi-service']!, model: {} }
const [STARTER, SOLUTION, MUTANT]: Focus[] = [
  { kind: 'starter' },
  { kind: 'solution' },
  { kind: 'mutant', name: 'new' },
]
const edited = (draft: Files, focus: Focus, edits: FileEdits): Files =>
  applyEdits(draft, toDraftEdits(draft, focus, ground, edits))
const shown = (draft: Files, focus: Focus, path = MAIN): string =>
  getFileText(buildEditorFiles(draft, focus, ground), path)!

describe('[AU4] a draft', () => {
  it('keeps withheld checks and its note out of the folder', () => {
    const folder = {
      id: '02-part/03-lesson',
      files: { 'lesson.md': '\uFEFF---\r\n' },
      withheld: { 'checks/test_a.py': '' },
    }
    expect(draftToFolder(folderToDraft(folder, { id: folder.id }))).toEqual(folder)
    expect(draftToFolder(EXAMPLE).id).toBe('01-own-lessons/01-hello')
  })

  it('[D70] names a new draft after all letters of its title, and leaves an earlier draft its name', () => {
    const idOf = (title: string, note = {}) => draftToFolder({ ...exampleDraft(title), ...note }).id
    expect(idOf('Кэш в HTTP')).toMatch(/^01-own-lessons\/01-http-\w+$/)
    expect(idOf('Кэш в HTTP')).not.toBe(idOf('Ошибки в HTTP'))
    expect(idOf('Кэш в HTTP', { '.draft.json': '{}' })).toBe('01-own-lessons/01-http')
  })

  it.each(['rest', 'pair', 'postgres', 'kafka', 'observed', 'function', 'cluster'] as const)(
    'from the template %s has no mistake',
    async (id) => {
      const files = scaffold.template(id)
      const program = Object.keys(files).find((path) => path.endsWith('main.py'))!
      const requests = [{ name: 'Add: "it"', method: 'POST', url: 'http://api:8001/items', headers: [], body: 'a: b' }]
      const draft = projectDraft({ title: 'A: b', files, requests, faults: [], program })
      const { problems, lesson } = await read(draft)
      expect([problems, draft['README.md']]).toEqual([[], files['README.md']])
      expect(lesson).toMatchObject({ title: 'A: b', requests, solution: { [program]: files[program] } })
    },
  )

  it('[SC104] remembers the edition that it continues in each class', () => {
    const [a1, b1, a2] = [['a', 1] as const, ['b', 1] as const, ['a', 2] as const].map(([classId, edition]) => ({
      classId,
      lesson: 'own/hello',
      edition,
    }))
    const draft = [a1!, b1!, a2!].reduce((files, one) => applyEdits(files, continueEdition(files, one)), EXAMPLE)
    expect(readDraftNote(draft)).toEqual({ id: 'own/hello', hasDistinctId: true, published: [a2, b1] })
  })

  it('from a copy is a new lesson', () => {
    const text = '---\n# Mine\ntitle: A\nadded: 2026-12-31\nsplitFrom: a/b\n---\nText\n'
    expect(copyDraft({ 'lesson.md': text })['lesson.md']).toBe('---\n# Mine\ntitle: A\n---\nText\n')
  })
})

describe('[AU5] a view', () => {
  it('puts an edit into its own layer, and drops a file that is the same as the template’s', () => {
    const compose = ground.start['compose.yaml']!
    expect(
      toDraftEdits(EXAMPLE, STARTER!, ground, { 'compose.yaml': 'a', 'checks/test_b.py': 'b', 'lesson/world.ts': 'c' }),
    ).toEqual({ 'start/compose.yaml': 'a', 'checks/test_b.py': 'b', 'world.ts': 'c' })
    expect(toDraftEdits(EXAMPLE, STARTER!, ground, { 'compose.yaml': compose })).toEqual({ 'start/compose.yaml': null })
  })

  it('keeps the solution when the starter is the same for a while', () => {
    const both = edited(edited(EXAMPLE, STARTER!, { [MAIN]: 'solved' }), SOLUTION!, { [MAIN]: 'solved' })
    expect(shown(edited(both, STARTER!, { [MAIN]: 'stripped' }), SOLUTION!)).toBe('solved')
    expect(shown(edited(both, SOLUTION!, { [MAIN]: null }), SOLUTION!)).toBe('solved')
  })

  it('makes a mutant with the first edit, as a diff, and forgets it without one', async () => {
    const solved = shown(EXAMPLE, SOLUTION!)
    const draft = edited(EXAMPLE, MUTANT!, { [MAIN]: solved.replace('"world"', '"moon"') })
    expect(draft['mutants/new/mutant.diff']).toContain('+    return {"hello": "moon"}')
    const { problems, mutants } = await read(draft)
    expect([problems, mutants[1]!.overlay[MAIN]]).toEqual([[], solved.replace('"world"', '"moon"')])
    expect(edited(draft, MUTANT!, { [MAIN]: solved })).toEqual(EXAMPLE)
  })

  it('of the example’s mutant follows the solution', () => {
    const draft = edited(EXAMPLE, SOLUTION!, {
      [MAIN]: `${shown(EXAMPLE, SOLUTION!).replace('hello()', 'greet()')}# More.\n`,
    })
    expect(shown(draft, { kind: 'mutant', name: 'greets-nobody' })).toMatch(/\{"hello": ""\}\n# More/)
  })

  it('shows whatever was typed, and leaves the layers below alone', async () => {
    const lines = shown(EXAMPLE, SOLUTION!).split('\n')
    const line = fc.oneof(
      fc.constantFrom(...lines),
      fc.constantFrom('--- a/x', '+++ b/x', '@@', '\\', '-', ' '),
      fc.string(),
    )
    const text = fc
      .tuple(fc.nat(lines.length), fc.nat(3), fc.array(line, { maxLength: 4 }))
      .map(([at, gone, added]) => lines.toSpliced(at, gone, ...added).join('\n'))
    await fc.assert(
      fc.property(
        fc.constantFrom(SOLUTION!, MUTANT!),
        fc.array(text, { minLength: 1, maxLength: 3 }),
        (focus, texts) => {
          const draft = texts.reduce((files, one) => edited(files, focus, { [MAIN]: one }), EXAMPLE)
          expect(shown(draft, focus)).toBe(texts.at(-1))
          const below = focus === MUTANT ? SOLUTION! : STARTER!
          expect(shown(draft, below)).toBe(shown(EXAMPLE, below))
        },
      ),
      { seed: 58, numRuns: 300 },
    )
  })
})

describe('[AU6] bookkeeping', () => {
  const YAML = 'mutants/greets-nobody/mutant.yaml'
  const report = (part: Partial<VariantReport>) =>
    ({ broken: false, pointsMax: 2, results: [], ...part }) as VariantReport

  it('gives the lesson the points of its checks', async () => {
    const loaded = await read(EXAMPLE)
    expect(editsAfterReport(EXAMPLE, loaded, report({ kind: 'solution' }))).toEqual({})
    const edits = editsAfterReport(EXAMPLE, loaded, report({ kind: 'solution', pointsMax: 7 }))
    expect((await read(applyEdits(EXAMPLE, edits))).lesson.points).toBe(7)
  })

  it('does not let a check vanish with the name of its file', () => {
    const draft = { ...EXAMPLE, 'checks/outage.py': '\ndef test_a(lab): ...', 'checks/shop.py': 'def order(lab): ...' }
    expect(uncollectedChecks(draft)).toMatchObject([{ file: 'checks/outage.py', line: 2 }])
  })

  it('forgets a renamed check and a changed hint, but only in a mutant that it keeps', async () => {
    const renamed = { ...EXAMPLE, 'checks/test_hello.py': 'def test_greets(lab):\n    pass\n' }
    expect(withoutRemovedChecks(renamed, await read(renamed))).toEqual({
      [YAML]: expect.stringContaining('[test_greets]'),
    })
    const failed = report({
      kind: 'mutant',
      name: 'greets-nobody',
      results: [{ outcome: 'failed', hint: 'New.' } as never],
    })
    expect(editsAfterReport(EXAMPLE, await read(EXAMPLE), failed)).toEqual({
      [YAML]: expect.stringContaining('hint: TODO'),
    })
    const own = { ...renamed, [YAML]: 'fails: [test_says_hello]\nhint: Old\n' }
    expect([withoutRemovedChecks(own, await read(own)), editsAfterReport(own, await read(own), failed)]).toEqual([
      {},
      {},
    ])
  })
})

describe('edits of the text', () => {
  const TEXT =
    '---\ntitle: A # mine\npoints: 2\nrequests: []\n---\n\nOne\n\n::: tip\nTwo\n\nThree\n:::\n\n```\na\n\nb\n```\n\npoints: 2\n'

  it('keep comments and line endings', () => {
    const source = withEntry(withPoints(TEXT, 12).replaceAll('\n', '\r\n'), 'requests', { name: 'B', json: { a: [1] } })
    expect(source).toBe(
      TEXT.replace('points: 2\nrequests: []', 'points: 12\nrequests:\n  - name: B\n    json: {a: [1]}').replaceAll(
        '\n',
        '\r\n',
      ),
    )
  })

  it.each([
    ['One', 'One\n\nNEW\n\n::: tip'],
    ['Two', ':::\n\nNEW\n\n```'],
    ['a\n\nb', '```\n\nNEW\n\npoints'],
    ['title', '\n\npoints: 2\n\nNEW\n'],
  ])('put a block after the one with the cursor at %j', (at, expected) => {
    const { source, line } = withBlock(TEXT, 'NEW', TEXT.indexOf(at) + 1 - findBodyStart(TEXT))
    expect(source).toContain(expected)
    expect(source.split('\n')[line - 1]).toBe('NEW')
  })

  it('put words at the cursor', () => {
    const after = (words: string) => TEXT.indexOf(words) + words.length - findBodyStart(TEXT)
    const grown = withEntry(TEXT, 'requests', { name: 'B' })
    expect(withInline(grown, 'NEW', after('One')).source).toContain('\nOne NEW\n')
    expect(withInline(grown, 'NEW', after('::: t')).source).toContain(':::\n\nNEW\n')
  })
})

it.each([
  ['Send [it](req', 'req', 'request:show-it'],
  ['[it](', '', 'fault:slow'],
  ['![a](', '', 'images/a.png'],
  ['::: ex', 'ex', 'exercise'],
  ['when: che', 'che', 'check test_a passes'],
  ['when: checks pass while ', '', 'fault slow is active'],
  ['```python ', '', MAIN],
])('[AU7] after %j, the text has a suggestion', (line, typed, text) => {
  const names = {
    ...{ requests: [{ name: 'Show it' }], faults: [{ name: 'Slow' }], checks: { a: 'def test_a(lab):' } },
    ...{ files: [MAIN], services: [], pictures: ['images/a.png'], templates: ['pair'], lessons: [] },
  } as unknown as LinkableNames
  const after = (before: string) => suggestionsAfter(before, names)
  expect(after(`---\n---\n${line}`)).toEqual({
    typed,
    suggestions: expect.arrayContaining([expect.objectContaining({ text })]),
  })
  expect(after('---\ntemplate: ').suggestions).toEqual([{ text: 'pair' }])
  expect(after('---\n---\nPlain words').suggestions).toEqual([])
})
