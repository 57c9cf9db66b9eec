import type { LessonStores } from '../../lab/index.ts'
import type { EditorHandle } from '../editor.ts'
import { addPyright } from './add-pyright.ts'
import { addRuff } from './ruff.ts'
import { isPython } from './sync-files.ts'

/** Adds the help of Pyright and Ruff to the editor. Returns a function that removes it. */
export function addPython(editor: EditorHandle, stores: LessonStores): () => void {
  const tools = [addRuff(editor, stores), addPyright(editor, stores)]
  const stopWatching = whenWorkingOnPython(editor, stores, () => {
    for (const tool of tools) tool.lint()
  })
  return () => {
    stopWatching()
    for (const tool of tools) tool.dispose()
  }
}

/**
 * [Y30] Calls back whenever the learner puts the cursor into a Python file, or an open one changes. From then on,
 * showing another one counts too. Returns a function that ends this.
 */
function whenWorkingOnPython(editor: EditorHandle, { workspace }: LessonStores, action: () => void): () => void {
  let hasBegun = false
  const work = () => {
    hasBegun = true
    action()
  }
  const stopFocus = editor.whenFocused(() => {
    if (isPython(workspace.getState().active)) work()
  })
  const unsubscribe = workspace.subscribe(({ files, open, active }, before) => {
    const hasChanged =
      files !== before.files && open.some((path) => isPython(path) && files[path] !== before.files[path])
    if (hasChanged || (hasBegun && active !== before.active && isPython(active))) work()
  })
  return () => {
    stopFocus()
    unsubscribe()
  }
}
