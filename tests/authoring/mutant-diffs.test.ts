import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { LessonFiles } from '../../src/authoring/lesson-host.ts'
import { rewriteMutantsAsDiffs } from '../../src/authoring/mutant-diffs.ts'
import { parseVariants } from '../../src/course/lesson/parse-variants.ts'
import { FRONT, lessonFiles, only, OPTIONS, parse } from '../course/lesson/helpers.ts'

const MAIN = 'orders/main.py'
const WHOLE = `mutants/wrong/${MAIN}`
const DIFF = 'mutants/wrong/mutant.diff'
const HEAD = `--- a/${MAIN}\n+++ b/${MAIN}\n`

function withDiff(diff: string, change: Record<string, string> = {}) {
  const { [WHOLE]: _whole, ...files } = lessonFiles({ [`solution/${MAIN}`]: 'a\nb\nc\nb\n' })
  return parse({ ...files, [DIFF]: diff, ...change })
}

describe('[G32] a mutant as a diff', () => {
  it('follows a change of the solution', () => {
    const diff = `${HEAD}@@ -1,2 +1,2 @@\n a\n-b\n+wrong\n`
    expect(withDiff(diff).mutants[0]!.overlay).toEqual({ [MAIN]: 'a\nwrong\nc\nb\n' })
    expect(withDiff(diff, { [`solution/${MAIN}`]: 'new\na\nb\n' }).mutants[0]!.overlay).toEqual({
      [MAIN]: 'new\na\nwrong\n',
    })
  })

  it("can change a file of the template, beside whole files of the mutant's own", () => {
    const diff = '--- a/orders/Dockerfile\n+++ b/orders/Dockerfile\n@@\n-FROM python:3.14-slim\n+FROM python:3.14\n'
    expect(withDiff(diff, { [WHOLE]: 'x\n' }).mutants[0]!.overlay).toEqual({
      'orders/Dockerfile': 'FROM python:3.14\n',
      [MAIN]: 'x\n',
    })
  })

  it.each([
    ['lines that the solution has lost', `${HEAD}@@\n-a\n+A\n@@\n-gone\n+x\n`, {}, 6, 'begin with "gone"'],
    ['lines that occur twice', `${HEAD}@@\n-b\n+x\n`, {}, 3, 'more than once'],
    ['a deleted file', `--- a/${MAIN}\n+++ /dev/null\n@@\n-a\n`, {}, 3, 'cannot delete'],
    ['a file that is also there in full', `${HEAD}@@\n-a\n+A\n`, { [WHOLE]: 'x\n' }, 3, 'as a whole file'],
  ])('reports %s, which does not prevent grading', (_, diff, change, line, message) => {
    const loaded = withDiff(diff, change)
    expect(only(loaded)).toMatchObject({ file: DIFF, line, message: expect.stringContaining(message) })
    expect(loaded.fatal).toEqual([])
  })
})

describe('[G32] rewriting whole files as diffs', () => {
  /** Rewrites the lesson in place, and returns what each variant's mutant runs, before and after. */
  async function rewrite(files: Record<string, string>) {
    const load = () => parseVariants(files, OPTIONS)
    const wrongFiles = (loaded = load()) =>
      (loaded.variants ?? [loaded]).map(({ lesson, mutants, problems }) => [
        problems,
        { ...lesson.solution, ...mutants[0]!.overlay },
      ])
    const inMemory: LessonFiles = {
      pathOf: (file) => file,
      read: async (path) => files[path]!,
      readAll: async () => ({ ...files }),
      write: async (path, text) => void (files[path] = text),
      remove: async (path) => void delete files[path],
      load: async () => load(),
    }
    const before = wrongFiles()
    await rewriteMutantsAsDiffs(inMemory, load())
    return { before, after: wrongFiles() }
  }

  it('never changes what the mutant runs', async () => {
    const line = fc.constantFrom('a', 'b', '', '  c', '-- d', '++ e', '@@', '\\ f', 'diff g')
    const text = fc
      .tuple(fc.array(line, { maxLength: 14 }), fc.constantFrom('\n', '\n', ''))
      .map(([lines, end]) => lines.join('\n') + end)
    let rewritten = 0
    await fc.assert(
      fc.property(text, text, async (solution, wrong) => {
        fc.pre(solution !== wrong)
        const files = lessonFiles({ [`solution/${MAIN}`]: solution, [WHOLE]: wrong })
        const { before, after } = await rewrite(files)
        expect(after).toEqual(before)
        if (DIFF in files) rewritten++
      }),
      { seed: 1, numRuns: 150 },
    )
    expect(rewritten).toBeGreaterThan(40)
  })

  it('keeps the placeholders of drawn values, and drops a file without a mistake', async () => {
    const files = lessonFiles(
      {
        [`solution/${MAIN}`]: 'item = "drawn_item"\nlimit = 1\n',
        [WHOLE]: 'item = "drawn_item"\nlimit = 2\n',
        'solution/orders/same.py': 'same = 1\n',
        'mutants/wrong/orders/same.py': 'same = 1\n',
      },
      { front: `${FRONT}draw:\n  item: [teapot, kettle]\n` },
    )
    const { before, after } = await rewrite(files)
    expect(after).toEqual(before)
    expect(Object.keys(files).filter((path) => path.startsWith('mutants/'))).toEqual([
      'mutants/wrong/mutant.yaml',
      DIFF,
    ])
    expect(files[DIFF]).toBe(`${HEAD}@@ -1,2 +1,2 @@\n item = "drawn_item"\n-limit = 1\n+limit = 2\n`)
  })
})
