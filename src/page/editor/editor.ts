import { getFileText as textAt } from '../../contract/files.ts'
import { withoutBom } from '../../lib/without-bom.ts'
import { canEdit, type LessonStores, type Marker } from '../lab/index.ts'
import { FOLDER_LINK_ID, HOSTED_LESSON_ID } from '../shared/stores/reserved-lesson-ids.ts'
import type { ComposeWords } from './stores/ports.ts'
import { editorActions } from './actions.ts'
import { completeCompose } from './complete-compose.ts'
import { createFailureMarks, type FailureMark } from './failure-marks.ts'
import { detectLanguage } from './languages.ts'
import { showDefinitions } from './definitions.ts'
import type { SettingsStore } from '../shared/stores/settings.ts'
import { followScreenReaderMode } from './screen-reader-mode.ts'
import { EDITOR_OPTIONS, monaco, NO_BRACKET_COLOURS } from './monaco.ts'
import { handleTabKey } from './tab-key.ts'
import { THEME_NAMES } from './themes.ts'
import { lowerLabOnEdit } from './lower-lab-on-edit.ts'
import { explainPythonKeys } from './python-keys.ts'
import { taskLine } from './task-line.ts'
import { indentOnEnter } from './indent-on-enter.ts'
import { showBreakpoints } from './breakpoints.ts'

export interface EditorHandle {
  setTheme(theme: 'light' | 'dark'): void
  /** Sets whether long lines wrap. */
  setWraps(wraps: boolean): void
  setMarkers(markers: readonly Marker[]): void
  /** Marks what a tool has found in a file of the workspace, and replaces its earlier markers. */
  mark(owner: string, path: string, markers: monaco.editor.IMarkerData[]): void
  /** Removes all markers of a tool. */
  unmark(owner: string): void
  /** Returns the model of a file, open or not; null if the workspace has no such text file. */
  modelOf(path: string): monaco.editor.ITextModel | null
  /** [U56] Shows a file in a second editor, which shares its text and undo history. Returns a function that ends it. */
  mountBeside(host: HTMLElement, path: string): () => void
  /** Shows a line, and selects `range` in it. */
  reveal(path: string, line: number, range?: readonly [number, number]): void
  /** The same without the selection and the focus. */
  scrollTo(path: string, line: number): void
  markFailure(marks: readonly FailureMark[]): void
  focus(): void
  /** Calls back whenever the code gets the focus, and now if it has it. Returns a function that ends this. */
  whenFocused(action: () => void): () => void
  /** Returns from a library's file to the workspace's. */
  leaveLibrary(): void
  /** Inserts text at an offset of the open file, and leaves the cursor after it. */
  write(offset: number, text: string): void
  dispose(): void
}

const READING = 'Another tab is editing these files. Choose “Edit here” above to take over.'
const VIEWING = 'These are the files of a shared run. Choose “Copy these files to my project” above to work on them.'

const SHARED_PROJECT = 'These files belong to someone else. To edit them, fork the project.'
const LIBRARY_FILE = 'This file belongs to a library. Choose “Back” above to edit your own.'
const HOSTED_FILES =
  'These files are in the host’s folder. Edit them there: the host restarts their service and updates them here.'

const BUILT_IN = 'This lesson is built in. To change it, make a copy with `faultline new lesson --from`.'

function whyOnlyViewed(lessonId: string): string {
  if (lessonId.startsWith(`${FOLDER_LINK_ID}/`)) return BUILT_IN
  if (lessonId === HOSTED_LESSON_ID) return HOSTED_FILES
  return lessonId === FOLDER_LINK_ID ? SHARED_PROJECT : VIEWING
}

/** Python files have this scheme, so that two lessons never share a model. */
const uriOf = (path: string) => monaco.Uri.from({ scheme: 'lab', path: `/${path}` })

/** The maximum time that a completion takes. */
const COMPLETION_MS = 10_000

/** How many lines are shown above a task. One within twice as many is in view from the top. */
const ABOVE_TASK = 10

/** The cursor and the scroll position of each file. */
type Views = Map<string, monaco.editor.ICodeEditorViewState | null>
/** A phone mounts the editor again whenever its sheet opens. */
const viewsOf = new WeakMap<object, Views>()

export interface EditorOptions {
  theme: 'light' | 'dark'
  settings: SettingsStore
  composeCompletions: (() => Promise<ComposeWords>) | null
  /** Receives the name of the library file that is shown instead of the workspace's; '' for none. */
  onLibrary(name: string): void
}

/**
 * Connects a Monaco editor to a workspace: typing goes to the store, and other changes of the store come back as edits.
 */
export function mountEditor(
  host: HTMLElement,
  stores: LessonStores,
  { theme, settings, composeCompletions, onLibrary }: EditorOptions,
): EditorHandle {
  const { workspace, lesson, ui } = stores
  monaco.editor.setTheme(THEME_NAMES[theme])
  /** Creates the main editor, and the one beside it. */
  const createEditor = (parent: HTMLElement) => {
    const created = monaco.editor.create(parent, { ...EDITOR_OPTIONS, model: null })
    handleTabKey(created)
    showBreakpoints(created, stores, () => {
      const uri = created.getModel()?.uri
      return uri?.scheme === 'lab' ? uri.path.slice(1) : undefined
    })
    indentOnEnter(created)
    lowerLabOnEdit(created, ui)
    explainPythonKeys(created)
    followScreenReaderMode(created, settings)
    return created
  }
  const editor = createEditor(host)
  let beside: monaco.editor.IStandaloneCodeEditor | null = null
  let marked: readonly Marker[] = []
  const completion = composeCompletions && completeCompose(editor, composeCompletions)
  const runAction = (id: string) => {
    const target = beside?.hasTextFocus() ? beside : editor
    const action = target.getAction(id)
    if (!action?.isSupported()) return false
    target.focus()
    void action.run()
    return true
  }
  editorActions.run = runAction
  editorActions.focus = () => editor.focus()
  editorActions.selection = () => {
    const range = editor.getSelection()
    if (range === null || range.startLineNumber !== range.endLineNumber || !editor.hasTextFocus()) return ''
    return editor.getModel()?.getValueInRange(range) ?? ''
  }
  const models = new Map<string, monaco.editor.ITextModel>()
  /** The store's text of each file whose model has the same text. It saves comparing a long text on every keystroke. */
  const agreed = new Map<string, string>()
  const views: Views = viewsOf.get(workspace) ?? new Map()
  viewsOf.set(workspace, views)
  let shown = ''
  const library = showDefinitions(editor, {
    show: (path) => workspace.getState().show(path),
    begin: () => {
      if (shown !== '') views.set(shown, editor.saveViewState())
    },
    end: () => {
      show(shown)
      sync()
    },
    told: onLibrary,
  })

  const modelOf = (path: string, text: string) => {
    const known = models.get(path)
    if (known !== undefined) return known
    const uri = uriOf(path)
    monaco.editor.getModel(uri)?.dispose()
    const model = monaco.editor.createModel(text, detectLanguage(path), uri)
    // Keep the file's line endings, because otherwise an edit of one line would change all of them. New files get LF,
    // as on the lab's machine.
    if (!text.includes('\r\n')) model.setEOL(monaco.editor.EndOfLineSequence.LF)
    model.updateOptions({
      tabSize: model.getLanguageId() === 'python' ? 4 : 2,
      insertSpaces: true,
      bracketColorizationOptions: NO_BRACKET_COLOURS,
    })
    model.onDidChangeContent(() => {
      const text = textOf(model)
      agreed.set(path, text)
      workspace.getState().edit(path, text)
    })
    models.set(path, model)
    markProblems(path, model)
    return model
  }
  const markProblems = (path: string, model: monaco.editor.ITextModel) =>
    monaco.editor.setModelMarkers(
      model,
      'faultline',
      marked.filter((marker) => marker.path === path).map((marker) => monacoMarker(marker, model)),
    )

  const show = (path: string) => {
    if (shown !== '' && !library.isShown()) views.set(shown, editor.saveViewState())
    library.forget()
    shown = path
    const text = textAt(workspace.getState().files, path)
    editor.setModel(text === undefined ? null : modelOf(path, text))
    editor.restoreViewState(views.get(path) ?? null)
  }

  const sync = () => {
    const { files, active, hold } = workspace.getState()
    for (const [path, model] of models) {
      const text = textAt(files, path)
      if (text === undefined) {
        // The model is kept, so that a restored file has its cursor and undo history again.
        if (path === shown) {
          views.set(path, editor.saveViewState())
          editor.setModel(null)
          shown = ''
        }
      } else if (agreed.get(path) !== text) {
        if (inOneWay(text) !== inOneWay(textOf(model))) replaceText(model, text)
        agreed.set(path, text)
      }
    }
    if (active !== shown) show(active)
    beside?.updateOptions({ readOnly: !canEdit(hold) })
    editor.updateOptions({
      readOnly: library.isShown() || !canEdit(hold),
      readOnlyMessage: {
        value: library.isShown() ? LIBRARY_FILE : hold === 'viewing' ? whyOnlyViewed(lesson.id) : READING,
      },
    })
  }
  const unsubscribe = workspace.subscribe(sync)
  sync()
  const task = taskLine(lesson, shown, workspace.getState().files)
  if (task !== null && task > 2 * ABOVE_TASK && !views.has(shown)) {
    editor.setPosition({ lineNumber: task, column: 1 })
    // The editor may be hidden, and so cannot centre the line.
    editor.setScrollTop(editor.getTopForLineNumber(task - ABOVE_TASK))
  }

  const modelAt = (path: string) => {
    const text = textAt(workspace.getState().files, path)
    return text === undefined ? null : modelOf(path, text)
  }

  return {
    setTheme: (name) => monaco.editor.setTheme(THEME_NAMES[name]),
    setWraps: (wraps) => editor.updateOptions({ wordWrap: wraps ? 'on' : 'off' }),
    setMarkers(markers) {
      marked = markers
      for (const [path, model] of models) markProblems(path, model)
    },
    mountBeside(parent, path) {
      const second = (beside = createEditor(parent))
      // Half the width is too little for most lines.
      second.updateOptions({ wordWrap: 'on', readOnly: !canEdit(workspace.getState().hold) })
      second.setModel(modelAt(path))
      const { KeyCode, KeyMod } = monaco
      const keys = [editor, second].map((one, i) => {
        const id = `faultline.focus-${i + 1}`
        const keybinding = KeyMod.CtrlCmd | (KeyCode.Digit1 + i)
        return [
          monaco.editor.addCommand({ id, run: () => one.focus() }),
          monaco.editor.addKeybindingRule({ keybinding, command: id }),
        ]
      })
      return () => {
        for (const one of keys.flat()) one.dispose()
        second.dispose()
        beside = null
      }
    },
    mark(owner, path, markers) {
      const model = modelAt(path)
      if (model !== null) monaco.editor.setModelMarkers(model, owner, markers)
    },
    unmark: (owner) => monaco.editor.removeAllMarkers(owner),
    modelOf: modelAt,
    leaveLibrary: library.leave,
    reveal(path, line, [from, to] = [0, 0]) {
      library.leave()
      workspace.getState().show(path)
      const range = new monaco.Range(line, from + 1, line, to + 1)
      editor.setSelection(range)
      // The editor may have been hidden until now, and would take itself for one line high.
      editor.layout()
      // A line at the very edge of a low editor would lack its context.
      editor.revealLinesInCenterIfOutsideViewport(Math.max(1, line - 3), line + 8)
      editor.revealRange(range)
      // Until the editor is drawn, its input is at the old cursor, to which the browser would scroll.
      editor.render()
      editor.focus()
    },
    scrollTo(path, line) {
      library.leave()
      workspace.getState().show(path)
      editor.layout()
      editor.revealLinesInCenterIfOutsideViewport(Math.max(1, line - 3), line + 6, monaco.editor.ScrollType.Immediate)
    },
    markFailure: createFailureMarks(editor, modelAt),
    focus: () => editor.focus(),
    whenFocused(action) {
      const listener = editor.onDidFocusEditorText(action)
      if (editor.hasTextFocus()) action()
      return () => listener.dispose()
    },
    write(offset, text) {
      const model = editor.getModel()
      if (model === null) return
      const at = model.getPositionAt(offset)
      editor.setPosition(at)
      editor.revealPosition(at)
      editor.focus()
      if (text !== '')
        editor.executeEdits('early', [{ range: monaco.Range.fromPositions(at), text, forceMoveMarkers: true }])
    },
    dispose() {
      unsubscribe()
      if (shown !== '' && !library.isShown()) views.set(shown, editor.saveViewState())
      if (editorActions.run === runAction) Object.assign(editorActions, { run: null, focus: null, selection: null })
      library.dispose()
      completion?.dispose()
      editor.dispose()
      // Monaco may still read a model for a completion that was requested just before.
      setTimeout(() => {
        for (const model of models.values()) if (!model.isDisposed()) model.dispose()
      }, COMPLETION_MS)
    },
  }
}

/** Returns the text, including the byte order mark if there is one. */
const textOf = (model: monaco.editor.ITextModel): string =>
  model.getValue(monaco.editor.EndOfLinePreference.TextDefined, true)

/** A model has only one kind of line ending, so a file with mixed ones must not count as changed. */
const inOneWay = (text: string): string => text.replaceAll(/\r\n?/g, '\n')

/** Replaces the text as an edit, so that Undo restores the text from before a reset. */
function replaceText(model: monaco.editor.ITextModel, text: string): void {
  model.pushStackElement()
  model.pushEditOperations([], [changeOf(model, text)], () => null)
  model.pushStackElement()
}

/** Returns an edit of only the lines that differ, so that a cursor elsewhere stays where it is. */
function changeOf(model: monaco.editor.ITextModel, text: string): monaco.editor.IIdentifiedSingleEditOperation {
  const [old, now] = [model.getLinesContent(), withoutBom(text).split(/\r\n?|\n/)]
  // At least one line of each is left to replace.
  const most = Math.min(old.length, now.length) - 1
  let [head, tail] = [0, 0]
  while (head < most && old[head] === now[head]) head++
  while (head + tail < most && old.at(-1 - tail) === now.at(-1 - tail)) tail++
  const last = old.length - tail
  const range = new monaco.Range(head + 1, 1, last, model.getLineMaxColumn(last))
  return { range, text: now.slice(head, now.length - tail).join('\n') }
}

function monacoMarker({ line, message }: Marker, model: monaco.editor.ITextModel): monaco.editor.IMarkerData {
  const lineNumber = Math.min(Math.max(1, line), model.getLineCount())
  return {
    severity: monaco.MarkerSeverity.Error,
    message,
    startLineNumber: lineNumber,
    startColumn: model.getLineFirstNonWhitespaceColumn(lineNumber) || 1,
    endLineNumber: lineNumber,
    endColumn: model.getLineMaxColumn(lineNumber),
  }
}
