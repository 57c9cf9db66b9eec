import { afterEach, describe, expect, it } from 'vitest'
import { EditionArchive } from '../../../src/course/lesson/edition-archive.ts'
import { builtInEditions, digestOfFiles } from '../../../src/course/lesson/edition-folders.ts'
import { folder } from '../../cli/faultline.ts'

describe('[D20] the archive of the built-in lessons', () => {
  it('restores every published edition. After an edit, run tools/archive-edition.ts', () => {
    const archive = builtInEditions()
    expect(archive.archived.length).toBeGreaterThan(0)
    for (const [i, { digest }] of archive.archived.entries())
      expect(digestOfFiles(archive.filesIn(i + 1, ['lessons', 'sandbox-templates']))).toBe(digest)
  })
})

describe('[D20] an archive of three editions', () => {
  const edition = (files: object, changes: object = {}): string => JSON.stringify({ digest: '', changes, files })
  const FILES = {
    'lessons/p/first/lesson.md': '---\nproject: true\n---\n',
    'lessons/p/first/checks/test_a.py': 'third',
    'lessons/p/first/checks/test_b.py': 'new in the second',
    'lessons/p/first/mutants/m/mutant.diff': 'in no edition',
    'lessons/p/second/lesson.md': '---\ncontinues: p/first\n---\n',
    'lessons/p/plain/lesson.md': '---\ntemplate: base\n---\ncontinues: p/first\n',
    'lessons/p/new/lesson.md': '---\n---\n',
    'sandbox-templates/base/compose.yaml': 'new',
    'lesson-editions/1.json': edition(
      {
        'lessons/p/first/checks/test_a.py': 'first',
        'lessons/p/first/checks/test_b.py': null,
        'lessons/p/first/world.ts': 'removed later',
        'lessons/p/new/lesson.md': null,
        'sandbox-templates/base/compose.yaml': 'old',
      },
      { 'lessons/p/first': 'Asks for more.', 'sandbox-templates/base': 'Another port.' },
    ),
    'lesson-editions/2.json': edition(
      { 'lessons/p/first/checks/test_a.py': 'second' },
      { 'lessons/p/first': 'A fix.' },
    ),
    'lesson-editions/3.json': edition({}),
  }
  let made: ReturnType<typeof folder>
  const open = (): EditionArchive => new EditionArchive((made = folder(FILES)).dir)
  afterEach(() => made.remove())

  it('has each file as it was in each', () => {
    const archive = open()
    expect(archive.latest).toBe(3)
    expect(archive.filesIn(1, ['lessons/p/first'])).toEqual({
      'lessons/p/first/lesson.md': FILES['lessons/p/first/lesson.md'],
      'lessons/p/first/checks/test_a.py': 'first',
      'lessons/p/first/world.ts': 'removed later',
    })
    const checks = [2, 3].map((one) => archive.filesIn(one, ['lessons'])['lessons/p/first/checks/test_a.py'])
    expect(checks).toEqual(['second', 'third'])
    expect([1, 2].map((one) => archive.has(one, 'p/new'))).toEqual([false, true])
  })

  it('counts a change of an earlier milestone or of a template as one of the lesson', () => {
    const archive = open()
    expect([1, 2, 3].map((one) => archive.hasChanged(one, 'p/second'))).toEqual([true, true, false])
    expect([1, 2].map((one) => archive.hasChanged(one, 'p/plain'))).toEqual([true, false])
    expect(archive.changesSince(1, 'p/second')).toEqual(['Asks for more.', 'A fix.'])
    expect(archive.changesSince(1, 'p/plain')).toEqual(['Another port.'])
  })
})
