import { nextTask } from '../shared/idle.ts'

/**
 * Loading the editor's code takes half a second on a slow processor. It runs in pieces, so that the page can react in
 * between.
 */
export async function loadEditor(): Promise<typeof import('./editor.ts')> {
  await import('monaco-editor/editor/editor.api.js')
  await nextTask()
  const editor = await import('./editor.ts')
  await nextTask()
  return editor
}
