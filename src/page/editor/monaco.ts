/**
 * Monaco with only the parts that this page uses: no TypeScript, CSS or HTML services, and one plain worker. Always
 * import it lazily, because it is by far the largest part of the page.
 */
import 'monaco-editor/features/bracketMatching/register.js'
import 'monaco-editor/features/caretOperations/register.js'
import 'monaco-editor/features/clipboard/register.js'
import 'monaco-editor/features/codeAction/register.js'
import 'monaco-editor/features/codicon/register.js'
import 'monaco-editor/features/comment/register.js'
import 'monaco-editor/features/contextmenu/register.js'
import 'monaco-editor/features/cursorUndo/register.js'
import 'monaco-editor/features/diffEditor/register.js'
import 'monaco-editor/features/find/register.js'
import 'monaco-editor/features/folding/register.js'
import 'monaco-editor/features/format/register.js'
import 'monaco-editor/features/gotoError/register.js'
import 'monaco-editor/features/gotoSymbol/register.js'
import 'monaco-editor/features/hover/register.js'
import 'monaco-editor/features/indentation/register.js'
import 'monaco-editor/features/lineSelection/register.js'
import 'monaco-editor/features/linesOperations/register.js'
import 'monaco-editor/features/multicursor/register.js'
import 'monaco-editor/features/parameterHints/register.js'
import 'monaco-editor/features/readOnlyMessage/register.js'
import 'monaco-editor/features/referenceSearch/register.js'
import 'monaco-editor/features/rename/register.js'
import 'monaco-editor/features/smartSelect/register.js'
// features/suggest/register.js contains only the grey text behind the cursor, not the list.
import 'monaco-editor/editor/contrib/suggest/browser/suggestController.js'
import 'monaco-editor/features/toggleTabFocusMode/register.js'
import 'monaco-editor/features/wordHighlighter/register.js'
import 'monaco-editor/features/wordOperations/register.js'
import 'monaco-editor/languages/definitions/dockerfile/register.js'
import 'monaco-editor/languages/definitions/markdown/register.js'
import 'monaco-editor/languages/definitions/python/register.js'
import 'monaco-editor/languages/definitions/yaml/register.js'
import * as monaco from 'monaco-editor/editor/editor.api.js'
// [U106] Monaco starts its worker at any time, and would wait for ever if the site no longer had the file.
import EditorWorker from 'monaco-editor/editor/editor.worker?worker&inline'
import { registerJson, registerToml } from './languages.ts'
import { defineThemes } from './themes.ts'

self.MonacoEnvironment = { getWorker: () => new EditorWorker() }
registerJson(monaco)
registerToml(monaco)
defineThemes(monaco)

// The page or the browser already uses Monaco's default key for this.
monaco.editor.addKeybindingRules([
  { keybinding: monaco.KeyCode.F1, command: 'editor.action.showHover', when: 'editorTextFocus' },
])

export { monaco }

/** Brackets have no colours, because colours have a meaning on this page. */
export const NO_BRACKET_COLOURS = { enabled: false, independentColorPoolPerBracketType: false }

export const EDITOR_OPTIONS: monaco.editor.IStandaloneEditorConstructionOptions = {
  automaticLayout: true,
  fontFamily: "'JetBrains Mono Variable', ui-monospace, monospace",
  fontSize: 13,
  lineHeight: 18,
  fontLigatures: false,
  minimap: { enabled: false },
  // Otherwise the end of a file would move under the pointer when the lab makes room.
  scrollBeyondLastLine: true,
  renderLineHighlight: 'line',
  renderLineHighlightOnlyWhenFocus: true,
  lineNumbersMinChars: 3,
  lineDecorationsWidth: 12,
  glyphMargin: false,
  folding: true,
  showFoldingControls: 'mouseover',
  overviewRulerLanes: 0,
  overviewRulerBorder: false,
  hideCursorInOverviewRuler: true,
  padding: { top: 8, bottom: 24 },
  scrollbar: { verticalScrollbarSize: 10, horizontalScrollbarSize: 10, useShadows: false },
  guides: { indentation: true, highlightActiveIndentation: false },
  quickSuggestions: { other: true, comments: false, strings: false },
  renderFinalNewline: 'on',
  wordBasedSuggestions: 'matchingDocuments',
  acceptSuggestionOnEnter: 'smart',
  // Names near the cursor come first. For a model, these are its own fields, before those that every model has.
  suggest: { localityBonus: true },
  fixedOverflowWidgets: true,
  // Several definitions are mostly the overloads of one function.
  gotoLocation: { multipleDefinitions: 'goto' },
  // A problem's hover offers its fixes, and the bulb would cover the gutter.
  lightbulb: { enabled: monaco.editor.ShowLightbulbIconMode.Off },
  accessibilitySupport: 'auto',
  // These warnings help reviewers of hostile text, not learners with their own.
  unicodeHighlight: { ambiguousCharacters: false },
}
