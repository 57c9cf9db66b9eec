import { findBodyStart } from '../../authoring/editing/edit-text.ts'
import { suggestionsAfter, type LinkableNames } from '../../authoring/editing/suggestions.ts'
import { isSameFocus, toLessonPath, placeInView } from '../../authoring/editing/editor-files.ts'
import type { LessonCard } from '../../contract/lesson.ts'
import { pickImages } from '../../course/lesson/images.ts'
import { monaco } from '../editor/monaco.ts'
import type { OpenDraft } from './stores/open-draft.ts'
import { addPicture, PICTURE_TYPES } from './stores/pictures.ts'

const TEXT = 'lesson.md'
const OWNER = 'lesson'

const pathOf = (model: monaco.editor.ITextModel | null): string =>
  model?.uri.scheme === 'lab' ? model.uri.path.slice(1) : ''

/** [AU7] Teaches the code editor about a draft: completion, problems, pictures. Returns a function that ends this. */
export function attachEditorHelp(
  draft: OpenDraft,
  cards: readonly LessonCard[],
  tell: (text: string) => void,
): () => void {
  const { state } = draft
  const disposables = [
    complete(draft, cards),
    monaco.editor.onDidCreateModel(() => markProblems(draft)),
    monaco.editor.onDidCreateEditor(follow),
  ]
  function follow(editor: monaco.editor.ICodeEditor): void {
    const isText = (): boolean => pathOf(editor.getModel()) === TEXT
    // Words of other files would pop up in the middle of a sentence.
    const quieten = (): void => void (isText() && editor.updateOptions({ quickSuggestions: false }))
    quieten()
    disposables.push(
      editor.onDidChangeModel(() => queueMicrotask(quieten)),
      editor.onDidChangeCursorPosition(({ position }) => {
        const model = editor.getModel()!
        if (isText() && editor.hasTextFocus())
          state.setState({ cursor: model.getOffsetAt(position) - findBodyStart(model.getValue()) })
      }),
    )
  }
  monaco.editor.getEditors().forEach(follow)
  markProblems(draft)

  const unsubscribe = state.subscribe((now, before) => {
    if (now.focus !== before.focus) forgetEdits(draft)
    if (now.reading !== before.reading || now.focus !== before.focus) markProblems(draft)
  })
  const listening = new AbortController()
  const take = (event: ClipboardEvent | DragEvent): void => {
    const files = ('clipboardData' in event ? event.clipboardData : event.dataTransfer)?.files ?? []
    const picture = [...files].find(({ type }) => PICTURE_TYPES.includes(type))
    if (!picture || !(event.target instanceof Element) || !event.target.closest('.monaco-editor')) return
    event.preventDefault()
    event.stopPropagation()
    if (draft.workspace.getState().active === TEXT) void addPicture(draft, picture).then(tell)
    else tell(`To add a picture, open ${TEXT} first.`)
  }
  for (const type of ['paste', 'drop'] as const)
    document.addEventListener(type, take, { capture: true, signal: listening.signal })
  return () => {
    for (const one of disposables) one.dispose()
    unsubscribe()
    listening.abort()
  }
}

function namesOf({ state, files, library }: OpenDraft, cards: readonly LessonCard[]): LinkableNames {
  const { lessons = [] } = library.around('')
  const { loaded, settled, ground } = state.getState().reading
  return {
    ...settled,
    lessons: lessons.map((id) => cards.find((card) => card.id === id) ?? { id, title: '' }),
    checks: loaded.lesson.checks,
    files: Object.keys({ ...ground.start, ...loaded.lesson.start }),
    services: loaded.lab?.services.map(({ name }) => name) ?? [],
    pictures: Object.keys(pickImages(files.getState().files)),
    templates: Object.keys(library.templates),
  }
}

const complete = (draft: OpenDraft, cards: readonly LessonCard[]): monaco.IDisposable =>
  monaco.languages.registerCompletionItemProvider(
    { language: 'markdown', scheme: 'lab', pattern: `/${TEXT}` },
    {
      triggerCharacters: ['(', ' '],
      provideCompletionItems(model, { lineNumber, column }, { triggerCharacter }) {
        const before = model.getValueInRange(new monaco.Range(1, 1, lineNumber, column))
        const { typed, suggestions } = suggestionsAfter(before, namesOf(draft, cards))
        const range = new monaco.Range(lineNumber, column - typed.length, lineNumber, column)
        const kind = monaco.languages.CompletionItemKind.Reference
        // A space in the middle of a condition asks for nothing.
        const offered = triggerCharacter !== undefined && typed !== '' ? [] : suggestions
        return {
          suggestions: offered.map(({ text, detail }, i) => ({
            ...{ label: text, insertText: text, kind, range, sortText: String(i).padStart(4, '0') },
            ...(detail !== undefined && { detail }),
          })),
        }
      },
    },
  )

function markProblems({ state }: OpenDraft): void {
  const { focus, reading } = state.getState()
  for (const model of monaco.editor.getModels()) {
    const markers = reading.loaded.problems.flatMap(({ file, line, key, message, help }) => {
      const place = placeInView(file)
      if (place.path !== pathOf(model) || (place.focus && !isSameFocus(place.focus, focus))) return []
      const at = Math.min(Math.max(1, line), model.getLineCount())
      return {
        ...new monaco.Range(at, model.getLineFirstNonWhitespaceColumn(at) || 1, at, model.getLineMaxColumn(at)),
        severity: monaco.MarkerSeverity.Error,
        message: `${key === '' ? '' : `${key}: `}${message}. ${help}`,
      }
    })
    monaco.editor.setModelMarkers(model, OWNER, markers)
  }
}

/** All versions of a file share one model. Undo must not bring the starter's text into the solution. */
function forgetEdits({ state }: OpenDraft): void {
  for (const model of monaco.editor.getModels()) {
    const path = pathOf(model)
    const isShared = path !== '' && !(toLessonPath(path, state.getState().focus) && !path.startsWith('mutant.'))
    if (!isShared) continue
    const views = monaco.editor
      .getEditors()
      .flatMap((editor) => (editor.getModel() === model ? [[editor, editor.saveViewState()] as const] : []))
    model.setValue(model.getValue(monaco.editor.EndOfLinePreference.TextDefined, true))
    for (const [editor, view] of views) editor.restoreViewState(view)
  }
}
