import { expect, it } from 'vitest'
import { exampleDraft } from '../../../src/authoring/editing/new-drafts.ts'
import type { Focus } from '../../../src/authoring/editing/editor-files.ts'
import { applyEdits, getFileText } from '../../../src/contract/files.ts'
import { pickVersionedFiles } from '../../../src/page/authoring/stores/history.ts'
import { showFiles } from '../../../src/page/authoring/stores/shown-files.ts'
import { folderToLesson } from '../../../src/page/stores/folder/lesson.ts'
import { createWorkspace } from '../../../src/page/stores/workspace.ts'

const MAIN = 'orders/main.py'
const EXAMPLE = exampleDraft('Hello')

function open(focus: Focus) {
  const lesson = folderToLesson('Hello', EXAMPLE)
  const [folder, told] = [createWorkspace(lesson, null), [] as string[]]
  const show = (wanted: Focus): void => {
    focus = wanted
    refresh()
  }
  const { workspace, refresh } = showFiles(lesson, {
    folder,
    view: () => ({ focus, ground: { start: {}, model: {} } }),
    write: (edits) => folder.setState({ files: applyEdits(folder.getState().files, edits) }),
    show,
    tell: (text) => void told.push(text),
  })
  return { shown: workspace.getState, draft: () => folder.getState().files, show, told }
}

it('[AU5] undoes a deletion in the version in which it was made', () => {
  const { shown, draft, show } = open({ kind: 'solution' })
  shown().remove(MAIN)
  expect(draft()).not.toHaveProperty([`solution/${MAIN}`])
  show({ kind: 'starter' })
  shown().bringBack(shown().lost[0]!)
  expect(draft()).toEqual(EXAMPLE)
})

it('[AU5] does not let an edit replace a diff that no longer fits', () => {
  const { shown, draft, show, told } = open({ kind: 'solution' })
  const solved = getFileText(shown().files, MAIN)!.replace('"world"', '"moon"')
  shown().edit(MAIN, solved)
  const before = draft()
  show({ kind: 'mutant', name: 'greets-nobody' })
  shown().edit(MAIN, `${solved} `)
  expect([draft(), shown().files[MAIN], told]).toEqual([before, solved, [expect.stringContaining('no longer fits')]])
  shown().remove('mutant.diff')
  shown().edit(MAIN, solved.replace('"moon"', '""'))
  expect(draft()['mutants/greets-nobody/mutant.diff']).toContain('-    return {"hello": "moon"}')
})

it('[AU4] keeps no picture in a version, not even one that is text', () => {
  expect(pickVersionedFiles({ 'lesson.md': 'a', 'images/a.svg': '<svg/>' })).toEqual({ 'lesson.md': 'a' })
})
