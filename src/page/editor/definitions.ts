import { monaco } from './monaco.ts'

interface Around {
  /** Shows a file of the workspace. */
  show(path: string): void
  /** Called before a library's file replaces the workspace's in the editor. */
  begin(): void
  /** Shows the workspace's file again, and then calls `forget`. */
  end(): void
  told(name: string): void
}

/**
 * Makes "go to definition" work across files. A file of the workspace opens in its tab. A library's file is shown in
 * the same editor until the reader goes back.
 */
export function showDefinitions(editor: monaco.editor.IStandaloneCodeEditor, { show, begin, end, told }: Around) {
  let isShown = false
  const forget = () => {
    if (!isShown) return
    isShown = false
    canLeave.set(false)
    told('')
  }
  const leave = () => {
    if (!isShown) return
    end()
    editor.focus()
  }
  const canLeave = editor.createContextKey<boolean>('showsLibrary', false)
  // A key from `editor.addCommand` cannot be removed, and would keep the editor and its whole lesson in memory.
  const back = editor.addAction({
    id: 'faultline.leave-library',
    label: 'Back to Your File',
    keybindings: [monaco.KeyMod.Alt | monaco.KeyCode.LeftArrow],
    precondition: 'showsLibrary',
    run: leave,
  })

  const opener = monaco.editor.registerEditorOpener({
    openCodeEditor(_source, resource, place) {
      const model = monaco.editor.getModel(resource)
      if (model === null) return false
      if (resource.scheme === 'lab') {
        leave()
        show(resource.path.slice(1))
      } else {
        if (!isShown) begin()
        isShown = true
        canLeave.set(true)
        editor.setModel(model)
        editor.updateOptions({ readOnly: true })
        told(resource.path.slice(1))
      }
      if (place) select(place)
      return true
    },
  })
  const select = (place: monaco.IRange | monaco.IPosition) => {
    const range = 'startLineNumber' in place ? monaco.Range.lift(place) : monaco.Range.fromPositions(place)
    editor.setSelection(range)
    editor.revealRangeInCenter(range)
    editor.focus()
  }
  const dispose = () => {
    back.dispose()
    opener.dispose()
  }
  return { isShown: () => isShown, forget, leave, dispose }
}
