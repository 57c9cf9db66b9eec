import { describe, expect, it } from 'vitest'
import { createWorkspace } from '../../../src/page/lab/stores/workspace.ts'
import { applyEdits, computeFileEdits, pathProblem } from '../../../src/page/shared/stores/files.ts'
import { lesson } from '../fakes.ts'

const open = () => createWorkspace(lesson, null)

describe('the workspace', () => {
  it('opens as the lesson says', () => {
    const { files, open: tabs, active } = open().getState()
    expect(files).toEqual(lesson.start)
    expect(tabs).toEqual(['orders/main.py', 'payments/main.py'])
    expect(active).toBe('orders/main.py')
  })

  it('opens as the learner left it, over a lesson that has changed since', () => {
    const draft = {
      lessonId: lesson.id,
      version: 3,
      edits: { 'orders/main.py': 'mine', 'payments/main.py': null },
      open: ['orders/main.py', 'payments/main.py'],
      active: 'payments/main.py',
    }
    const {
      files,
      open: tabs,
      active,
    } = createWorkspace({ ...lesson, start: { ...lesson.start, 'compose.yaml': 'newer' } }, draft).getState()
    expect(files).toEqual({ 'compose.yaml': 'newer', 'orders/main.py': 'mine' })
    expect(tabs).toEqual(['orders/main.py'])
    expect(active).toBe('orders/main.py')
  })

  it('[U38] renames and deletes a folder with its files and tabs, and no folder with a similar name', () => {
    const store = open()
    const state = () => store.getState()
    state().add('orders2/main.py', 'two')
    state().add('orders/lib/a.py', 'a')
    expect(state().rename('orders', 'payments')).toBe('payments is already a folder.')
    expect(state().rename('orders', 'shop')).toBe('')
    expect(state()).toMatchObject({
      open: ['shop/main.py', 'payments/main.py', 'orders2/main.py', 'shop/lib/a.py'],
      active: 'shop/lib/a.py',
    })
    const renamed = state().files
    expect(renamed['shop/main.py']).toBe(lesson.start['orders/main.py'])
    state().remove('shop')
    expect(Object.keys(state().files).filter((path) => /^(shop|orders)/.test(path))).toEqual(['orders2/main.py'])
    expect(state()).toMatchObject({ open: ['payments/main.py', 'orders2/main.py'], active: 'orders2/main.py' })
    state().bringBack(state().lost.at(-1)!)
    expect(state().files).toEqual(renamed)
  })

  it('edits, and says what is changed', () => {
    const store = open()
    store.getState().edit('orders/main.py', 'new')
    expect(store.getState().files['orders/main.py']).toBe('new')
    expect(store.getState().isChanged('orders/main.py')).toBe(true)
    expect(store.getState().isChanged('payments/main.py')).toBe(false)
    store.getState().edit('orders/main.py', lesson.start['orders/main.py'] as string)
    expect(store.getState().isEdited()).toBe(false)
  })

  it('does nothing to its files while another tab edits them', () => {
    const store = open()
    store.setState({ hold: 'reading' })
    store.getState().edit('orders/main.py', 'new')
    store.getState().remove('orders/main.py')
    store.getState().resetAll()
    expect(store.getState().files).toEqual(lesson.start)
    expect(store.getState().revision).toBe(0)
  })

  it('adds, renames and deletes files, and keeps the tabs right', () => {
    const store = open()
    expect(store.getState().add('orders/clients.py', 'x = 1')).toBe('')
    expect(store.getState().active).toBe('orders/clients.py')
    expect(store.getState().rename('orders/clients.py', 'orders/http.py')).toBe('')
    expect(store.getState().open).toEqual(['orders/main.py', 'payments/main.py', 'orders/http.py'])
    expect(store.getState().files['orders/http.py']).toBe('x = 1')
    store.getState().remove('orders/http.py')
    expect(store.getState().files['orders/http.py']).toBeUndefined()
    expect(store.getState().active).toBe('payments/main.py')
  })

  it('[U1] brings back what was deleted or reset, and what was written in its place', () => {
    const store = open()
    const { edit, remove, add, resetAll, bringBack } = store.getState()
    const lost = () => store.getState().lost
    edit('orders/main.py', 'mine')
    const before = store.getState()
    remove('orders/main.py')
    expect(store.getState().active).toBe('payments/main.py')
    bringBack(lost()[0]!)
    expect(store.getState()).toMatchObject({ files: before.files, open: before.open, active: before.active, lost: [] })

    remove('orders/main.py')
    add('orders/main.py', 'newer')
    expect(bringBack(lost()[0]!)).toBe('')
    expect(store.getState().files['orders/main.py']).toBe('mine')
    bringBack(lost()[0]!)
    expect(store.getState().files['orders/main.py']).toBe('newer')

    add('orders/clients.py', 'new')
    const whole = store.getState().files
    resetAll()
    expect(store.getState().files).toEqual(lesson.start)
    bringBack(lost().at(-1)!)
    expect(store.getState().files).toEqual(whole)
  })

  it('[U1] says why a file cannot be brought back: its name is a folder now', () => {
    const store = open()
    const { add, remove, bringBack } = store.getState()
    add('notes', 'mine')
    remove('notes')
    add('notes/today.md')
    expect(bringBack(store.getState().lost[0]!)).toBe('notes is already a folder.')
    expect(store.getState().lost).toHaveLength(1)
  })

  it('says why a name will not do', () => {
    const { files } = open().getState()
    expect(pathProblem('orders/main.py', files)).toContain('already exists')
    expect(pathProblem('orders', files)).toContain('is already a folder')
    expect(pathProblem('orders/main.py/x.py', files)).toContain('is a file')
    expect(pathProblem('../x.py', files)).toContain('“..” cannot')
    expect(pathProblem('/x.py', files)).toContain('inside the project')
    expect(pathProblem('a b.py', files)).toContain('cannot be part')
    expect(pathProblem('orders/new.py', files)).toBe('')
  })

  it('resets one file or all', () => {
    const store = open()
    store.getState().edit('orders/main.py', 'a')
    store.getState().edit('payments/main.py', 'b')
    store.getState().add('extra.py')
    store.getState().resetFile('orders/main.py')
    expect(store.getState().files['orders/main.py']).toBe(lesson.start['orders/main.py'])
    expect(store.getState().files['payments/main.py']).toBe('b')
    store.getState().resetFile('extra.py')
    expect(store.getState().files['extra.py']).toBeUndefined()
    store.getState().resetAll()
    expect(store.getState().files).toEqual(lesson.start)
  })

  it('closes tabs without losing files', () => {
    const store = open()
    store.getState().close('orders/main.py')
    expect(store.getState().active).toBe('payments/main.py')
    store.getState().close('payments/main.py')
    expect(store.getState().active).toBe('')
    store.getState().show('compose.yaml')
    expect(store.getState().open).toEqual(['compose.yaml'])
  })
})

describe('edits as an overlay', () => {
  it('are what differs, and give the files back', () => {
    const start = { a: '1', b: '2', c: '3' }
    const files = { a: '1', b: 'two', d: '4' }
    expect(computeFileEdits(start, files)).toEqual({ b: 'two', c: null, d: '4' })
    expect(applyEdits(start, computeFileEdits(start, files))).toEqual(files)
  })
})
