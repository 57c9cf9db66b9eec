import { expect, it } from 'vitest'
import { createWorkspace } from '../../../src/page/lab/stores/workspace.ts'
import type { Connection } from '../../../src/page/editor/python/connection.ts'
import { followWorkspace } from '../../../src/page/editor/python/sync-files.ts'
import { sampleLesson } from '../sample-lesson.ts'

it('[Y1] tells Pyright of what is typed, opened, closed, added and deleted, and of nothing else', () => {
  const start = { 'compose.yaml': '', 'orders/main.py': 'a = 1\n', 'orders/other.py': 'b = 1\n' }
  const workspace = createWorkspace({ ...sampleLesson, start, open: ['orders/main.py'] }, null)
  const told: string[] = []
  const connection = {
    tell: (
      method: string,
      { textDocument: { uri }, contentChanges }: { textDocument: { uri: string }; contentChanges?: { text: string }[] },
    ) => told.push(`${method.slice(13)} ${uri.slice(12)} ${contentChanges?.[0]?.text ?? ''}`.trim()),
  } as unknown as Connection
  const stop = followWorkspace(workspace, connection, (changes) => told.push(`write ${JSON.stringify(changes)}`))
  const since = () => told.splice(0)
  const { edit, show, close, add, remove } = workspace.getState()
  expect(since()).toEqual(['didOpen orders/main.py'])
  edit('orders/main.py', 'a = 2\n')
  edit('compose.yaml', 'services: {}\n')
  expect(since()).toEqual(['didChange orders/main.py a = 2'])
  show('orders/other.py')
  expect(since()).toEqual(['didOpen orders/other.py'])
  // After closing, Pyright reads the file again, so the file must have the present text.
  close('orders/main.py')
  expect(since()).toEqual(['write {"/lab/orders/main.py":"a = 2\\n"}', 'didClose orders/main.py'])
  add('orders/new.py')
  expect(since()).toEqual(['write {"/lab/orders/new.py":""}', 'didOpen orders/new.py'])
  remove('orders/new.py')
  expect(since()).toEqual(['write {"/lab/orders/new.py":null}', 'didClose orders/new.py'])
  stop()
  edit('orders/other.py', 'b = 2\n')
  expect(since()).toEqual([])
})
