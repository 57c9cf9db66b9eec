interface EditorActions {
  /** Runs one of Monaco's actions by its id. Returns false if that is not possible yet. */
  run: ((id: string) => boolean) | null
  focus: (() => void) | null
  /** Returns the selected text if the editor has the focus and the selection lies within one line; otherwise ''. */
  selection: (() => string) | null
}

/** What the rest of the page can ask of the open editor. All are null while there is none. */
export const editorActions: EditorActions = { run: null, focus: null, selection: null }
