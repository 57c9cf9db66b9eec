import { expect, it, vi } from 'vitest'
import { createWorkspace } from '../../../src/page/lab/stores/workspace.ts'
import type { ShowToast } from '../../../src/page/shared/command.ts'
import { addFiles } from '../../../src/page/workbench/files/add-files.ts'
import { lesson } from '../fakes.ts'

const START = { 'orders/main.py': 'old' }
const open = () => createWorkspace({ ...lesson, start: START, open: ['orders/main.py'] }, null)
const model = new File([new Uint8Array([255, 0, 1])], 'mine.onnx')

it('[U57] files from the computer go beside the open file, byte for byte, and can be undone', async () => {
  const workspace = open()
  const tell = vi.fn<ShowToast>()
  await addFiles(workspace, [model, new File(['new'], 'main.py')], tell)
  expect(workspace.getState().files).toEqual({ 'orders/main.py': 'new', 'orders/mine.onnx': { base64: '/wAB' } })
  const [words, undo] = tell.mock.calls[0]!
  expect(words).toBe('Added orders/mine.onnx. Replaced orders/main.py.')
  undo!.run()
  expect(workspace.getState().files).toEqual(START)
})

it.each([
  [new File([''], 'mine (1).onnx'), '“mine (1).onnx” cannot be part of a path'],
  [Object.defineProperty(new File([''], 'huge.onnx'), 'size', { value: 2 ** 30 }), 'at most 64 MB'],
  [Object.assign(new File([''], 'gone.onnx'), { arrayBuffer: () => Promise.reject(new Error()) }), 'could not be read'],
])('[U57] no file is added if one of them cannot be: %#', async (bad, why) => {
  const workspace = open()
  const tell = vi.fn<ShowToast>()
  await addFiles(workspace, [model, bad], tell)
  expect(workspace.getState().files).toEqual(START)
  expect(tell).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(why))
})
