import { describe, expect, it } from 'vitest'
import type { Files } from '../../../../src/contract/files.ts'
import { Archive } from '../../../../src/course/lesson/archive/archive.ts'
import { NumberedEditions } from '../../../../src/course/lesson/archive/numbered-editions.ts'
import { tempFolder } from '../../../tools/temp.ts'

/** The text of an archive that has a folder in these editions, with their notes. */
function archived(releases: Record<number, Files>, notes: Record<number, string> = {}): string {
  const archive = new Archive('', null)
  for (const [edition, files] of Object.entries(releases))
    archive.add({ type: 'release', edition: Number(edition), files: archive.contents.putFiles(files) })
  for (const [edition, text] of Object.entries(notes)) archive.add({ type: 'note', edition: Number(edition), text })
  return archive.text()
}

describe('[D20] an archive of three editions', () => {
  const FIRST = { 'lesson.md': '---\nproject: true\n---\n' }
  const SECOND = { 'lesson.md': '---\ncontinues: p/first\n---\n' }
  const PLAIN = { 'lesson.md': '---\ntemplate: base\n---\ncontinues: p/first\n' }
  const NEW = { 'lesson.md': '---\n---\n' }
  const FILES = {
    'lessons/published-editions.json': '{"digests": ["", "", ""]}',
    'lessons/p/first/lesson.md': FIRST['lesson.md'],
    'lessons/p/first/editions.jsonl': archived(
      {
        1: { ...FIRST, 'checks/test_a.py': 'first', 'world.ts': 'removed later' },
        2: { ...FIRST, 'checks/test_a.py': 'second', 'checks/test_b.py': 'new in the second' },
        3: { ...FIRST, 'checks/test_a.py': 'third', 'checks/test_b.py': 'new in the second' },
      },
      { 2: 'Asks for more.', 3: 'A fix.' },
    ),
    'lessons/p/second/lesson.md': SECOND['lesson.md'],
    'lessons/p/second/editions.jsonl': archived({ 1: SECOND }),
    'lessons/p/plain/lesson.md': PLAIN['lesson.md'],
    'lessons/p/plain/editions.jsonl': archived({ 1: PLAIN }),
    'lessons/p/new/lesson.md': NEW['lesson.md'],
    'lessons/p/new/editions.jsonl': archived({ 2: NEW }),
    'sandbox-templates/base/compose.yaml': 'new',
    'sandbox-templates/base.editions.jsonl': archived(
      { 1: { 'compose.yaml': 'old' }, 2: { 'compose.yaml': 'new' } },
      { 2: 'Another port.' },
    ),
  }
  const open = (): NumberedEditions => new NumberedEditions(tempFolder(FILES))

  it('has each file as it was in each', () => {
    const archive = open()
    expect(archive.latest).toBe(3)
    expect(archive.filesIn(1, ['lessons/p/first'])).toEqual({
      'lessons/p/first/lesson.md': FILES['lessons/p/first/lesson.md'],
      'lessons/p/first/checks/test_a.py': 'first',
      'lessons/p/first/world.ts': 'removed later',
    })
    const checks = [2, 3].map((one) => archive.filesIn(one)['lessons/p/first/checks/test_a.py'])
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
