import type { ComposeWords } from './stores/ports.ts'
import { composeSuggestions } from './compose-suggestions.ts'
import { EDITOR_OPTIONS, monaco } from './monaco.ts'

/** Completes the lab's keys and images in Compose files. Errors in them are marked by the lab's own reader. */
export function completeCompose(
  editor: monaco.editor.ICodeEditor,
  words: () => Promise<ComposeWords>,
): monaco.IDisposable {
  // Monaco treats an unquoted word in YAML as a string, and suggests nothing in strings by default.
  editor.onDidChangeModel(() => {
    const isYaml = editor.getModel()?.getLanguageId() === 'yaml'
    editor.updateOptions({ quickSuggestions: isYaml ? true : EDITOR_OPTIONS.quickSuggestions })
  })
  return monaco.languages.registerCompletionItemProvider(
    { language: 'yaml', scheme: 'lab', pattern: '**/*compose*.{yaml,yml}' },
    {
      triggerCharacters: [' '],
      async provideCompletionItems(model, { lineNumber, column }) {
        const before = model.getLinesContent().slice(0, lineNumber)
        before[lineNumber - 1] = before[lineNumber - 1]!.slice(0, column - 1)
        const typed = /\S*$/.exec(before[lineNumber - 1]!)![0]
        const range = new monaco.Range(lineNumber, column - typed.length, lineNumber, column)
        const isValue = /:\s+\S*$/.test(before[lineNumber - 1]!)
        const found = composeSuggestions(before, await words())
        const kind = isValue ? monaco.languages.CompletionItemKind.Value : monaco.languages.CompletionItemKind.Property
        return {
          suggestions: found.map((label) => ({ label, kind, range, insertText: isValue ? label : `${label}:` })),
        }
      },
    },
  )
}
