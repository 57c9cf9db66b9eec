import { expect, it } from 'vitest'
import { exampleDraft } from '../../../src/authoring/editing/new-drafts.ts'
import type { Focus } from '../../../src/authoring/editing/editor-files.ts'
import { applyEdits, getFileText, type Files } from '../../../src/contract/files.ts'
import { pickVersionedFiles } from '../../../src/page/authoring/stores/history.ts'
import { showFiles } from '../../../src/page/authoring/stores/shown-files.ts'
import { folderToLesson } from '../../../src/page/playground/folder/stores/lesson.ts'
import { undoLoss } from '../../../src/page/lab/stores/undo-loss.ts'
import { createWorkspace } from '../../../src/page/lab/stores/workspace.ts'
import { read } from '../../authoring/drafts.ts'

const MAIN = 'orders/main.py'
const EXAMPLE = exampleDraft('Hello')

function open(focus: Focus, files: Files = EXAMPLE, template: Files = {}) {
  const lesson = folderToLesson('Hello', files)
  const [folder, told] = [createWorkspace(lesson, null), [] as string[]]
  const show = (wanted: Focus): void => {
    focus = wanted
    refresh()
  }
  const { workspace, refresh } = showFiles(lesson, {
    folder,
    view: () => ({ focus, ground: { start: template, model: {} } }),
    write: (edits) => folder.setState({ files: applyEdits(folder.getState().files, edits) }),
    show,
    tell: (text) => void told.push(text),
  })
  return { workspace, shown: workspace.getState, draft: () => folder.getState().files, show, told }
}

it('[AU5] undoes a deletion in the version in which it was made', () => {
  const { shown, draft, show } = open({ kind: 'solution' })
  shown().remove(MAIN)
  expect(draft()).not.toHaveProperty([`solution/${MAIN}`])
  show({ kind: 'starter' })
  shown().bringBack(shown().lost[0]!)
  expect(draft()).toEqual(EXAMPLE)
})

it('[AU5] does not let an edit replace a diff that no longer applies', () => {
  const { shown, draft, show, told } = open({ kind: 'solution' })
  const solved = getFileText(shown().files, MAIN)!.replace('"world"', '"moon"')
  shown().edit(MAIN, solved)
  const before = draft()
  show({ kind: 'mutant', name: 'greets-nobody' })
  shown().edit(MAIN, `${solved} `)
  expect([draft(), shown().files[MAIN], told]).toEqual([before, solved, [expect.stringContaining('no longer applies')]])
  shown().remove('mutant.diff')
  shown().edit(MAIN, solved.replace('"moon"', '""'))
  expect(draft()['mutants/greets-nobody/mutant.diff']).toContain('-    return {"hello": "moon"}')
})

it('[AU4] keeps no picture in a version, not even one that is text', () => {
  expect(pickVersionedFiles({ 'lesson.md': 'a', 'images/a.svg': '<svg/>' })).toEqual({ 'lesson.md': 'a' })
})

it('[PG25] does not take the starter’s text for a later edit of a deleted solution', async () => {
  const { workspace, shown, draft, show } = open({ kind: 'solution' })
  shown().remove(MAIN)
  show({ kind: 'starter' })
  expect(await undoLoss(workspace, shown().lost[0]!)).toEqual({ kind: 'done' })
  expect(draft()).toEqual(EXAMPLE)
})

const TEXT = getFileText(EXAMPLE, 'lesson.md')!
const REFERRING: Files = {
  ...EXAMPLE,
  'lesson.md': `${TEXT.replace('points:', 'locked: [orders/data]\npoints:')}\nSee [it](file:${MAIN}#L2) and ![a](images/a.svg).\n`,
  'images/a.svg': '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"></svg>',
  'start/orders/data/a.json': '{}',
  'mutants/whole/mutant.yaml': 'fails: [test_says_hello]\nhint: The body\n',
  [`mutants/whole/${MAIN}`]: 'wrong = True\n',
  'checks/helper.py': `PATH = "${MAIN}"\n`,
}

it.each<[Focus, string, string, string]>([
  [{ kind: 'starter' }, MAIN, 'orders/app.py', 'orders/app.py'],
  [{ kind: 'solution' }, MAIN, 'orders/app.py', 'orders/app.py'],
  [{ kind: 'mutant', name: 'greets-nobody' }, 'orders', 'shop', 'shop/main.py'],
])('[AU21] in %j, renames %s in every version and wherever the lesson names it', async (focus, from, to, now) => {
  const { shown, draft, show } = open(focus, REFERRING)
  const before = (await read(REFERRING)).mutants.map(({ overlay }) => overlay[MAIN])
  shown().show(MAIN)
  expect(shown().rename(from, to)).toBe('')
  expect(shown().active).toBe(now)
  expect(JSON.stringify(draft())).not.toContain(MAIN)
  expect(draft()).toMatchObject({
    [`start/${now}`]: EXAMPLE[`start/${MAIN}`],
    [`solution/${now}`]: EXAMPLE[`solution/${MAIN}`],
    'checks/helper.py': `PATH = "${now}"\n`,
  })
  const loaded = await read(draft())
  expect(loaded.problems).toEqual([])
  expect(before).toHaveLength(2)
  expect(loaded.mutants.map(({ overlay }) => overlay[now])).toEqual(before)
  show({ kind: 'starter' })
  expect(shown().rename(to, from)).toBe('')
  expect(Object.keys(draft()).sort()).toEqual(Object.keys(REFERRING).sort())
})

it('[AU21] renames a picture in the text too', () => {
  const { shown, draft } = open({ kind: 'starter' }, REFERRING)
  expect(shown().rename('lesson/images/a.svg', 'lesson/images/map.svg')).toBe('')
  expect(draft()['lesson.md']).toContain('![a](images/map.svg)')
  expect(draft()['images/map.svg']).toBe(REFERRING['images/a.svg'])
})

it.each([
  [MAIN, 'orders/extra.py', 'Another version of the lesson already has orders/extra.py.'],
  [MAIN, 'checks/main.py', 'cannot move between'],
  ['given.py', 'other.py', 'comes from the template'],
  ['lesson.md', 'lesson/text.md', 'lesson.md is required'],
])('[AU21] does not rename %s to %s', (from, to, why) => {
  const files = { ...EXAMPLE, 'solution/orders/extra.py': 'the answer' }
  const { shown, draft } = open({ kind: 'starter' }, files, { 'given.py': '' })
  expect(shown().rename(from, to)).toContain(why)
  expect(draft()).toEqual(files)
})

it('[AU5] deleting a folder of the starter keeps its solution and its mutants, and can be undone', async () => {
  const { workspace, shown, draft } = open({ kind: 'starter' }, REFERRING)
  shown().remove('orders')
  const lost = Object.keys(REFERRING).filter((path) => !Object.hasOwn(draft(), path))
  expect(lost.sort()).toEqual(['start/orders/data/a.json', `start/${MAIN}`])
  await undoLoss(workspace, shown().lost[0]!)
  expect(draft()).toEqual(REFERRING)
})
