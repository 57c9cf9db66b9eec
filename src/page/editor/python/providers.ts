import { monaco } from '../monaco.ts'
import { shortenDocs } from './shorten-docs.ts'
import type { Connection } from './connection.ts'
import { toCompletionKind, toMonacoMarkdown, toLspPosition, toMonacoRange } from './convert.ts'
import { importEdit, formatImportStatement } from './import-edit.ts'
import type { Importable } from './importable.ts'
import { likelySortKey, extractIdentifiers } from './rank-completions.ts'
import { DEPRECATED_ITEM } from './protocol.ts'
import type { CompletionItem, CompletionList, Diagnostic, Hover, Location, SignatureHelp } from './protocol.ts'

interface Suggested extends monaco.languages.CompletionItem {
  /** Only Pyright's own suggestions have it. */
  asked?: CompletionItem
}

/** Maps between Pyright's addresses and Monaco's models, and tells what is known of a model. */
export interface ModelLocator {
  addressOf(model: monaco.editor.ITextModel): string
  /** Returns the model for an address, and creates it if necessary. */
  modelAt(address: string): Promise<monaco.editor.ITextModel | null>
  importableIn(model: monaco.editor.ITextModel): Promise<Importable[]>
  diagnosticsOf(model: monaco.editor.ITextModel): readonly Diagnostic[]
}

/** Matches the learner's files, and library files opened from them. */
export const WORKSPACE_SELECTOR = { language: 'python', scheme: 'lab' }
export const LIBRARY_SCHEME = 'library'
export const PYTHON_SELECTORS = [WORKSPACE_SELECTOR, { language: 'python', scheme: LIBRARY_SCHEME }]

const QUOTES = ['"', "'"]

/** Lets Monaco query Pyright for completions, hovers and definitions. */
export function registerProviders(
  ask: Connection['ask'],
  { addressOf, modelAt, importableIn }: ModelLocator,
): monaco.IDisposable[] {
  const at = (model: monaco.editor.ITextModel, position: monaco.IPosition) => ({
    textDocument: { uri: addressOf(model) },
    position: toLspPosition(position),
  })
  const { languages } = monaco
  return [
    languages.registerCompletionItemProvider(WORKSPACE_SELECTOR, {
      triggerCharacters: ['.', ...QUOTES],
      async provideCompletionItems(model, position, { triggerCharacter = '' }, token) {
        const { startColumn, endColumn } = model.getWordAtPosition(position) ?? {
          startColumn: position.column,
          endColumn: position.column,
        }
        const { lineNumber, column } = position
        const insert = new monaco.Range(lineNumber, startColumn, lineNumber, column)
        const range = { insert, replace: insert.setEndPosition(lineNumber, Math.max(column, endColumn)) }
        // [Y32] Monaco waits while Pyright starts, and then filters the list by what was typed meanwhile.
        const found = await ask<CompletionList>('textDocument/completion', at(model, position), token)
        // In a comment or a string, Pyright has no list at all.
        if (found === null) return null
        const importable = await importableIn(model)
        if (token.isCancellationRequested) return null
        // Pyright marks its list as incomplete, which would mean a new request on every keystroke. The list is valid
        // for the whole word, so let Monaco filter it.
        const before = model.getLineContent(lineNumber).slice(0, column - 1)
        const inFile = extractIdentifiers(model.getValue())
        // [U53] After a closing quote Pyright offers every name, and Enter would take the first.
        const items = found.items.filter(
          ({ label }) => !QUOTES.includes(triggerCharacter) || QUOTES.includes(label[0]!),
        )
        const own = items.map((item) =>
          suggestionOf({ ...item, sortText: likelySortKey(before, item.label, inFile) ?? item.sortText }, range),
        )
        const isFree = !/\.\w*$|^\s*(from|import|def|class|async def)\s+[\w., ]*$/.test(before)
        const letter = before[startColumn - 1]
        const imports = isFree && letter ? importsFor(letter, model.getValue(), importable, items, range) : []
        return { suggestions: [...own, ...imports] }
      },
      async resolveCompletionItem(item, token) {
        const { asked } = item as Suggested
        const full = asked ? await ask<CompletionItem>('completionItem/resolve', asked, token) : null
        return full === null
          ? item
          : {
              ...item,
              detail: full.detail,
              documentation: toMonacoMarkdown(full.documentation),
              tags: tagsOf(full.tags),
            }
      },
    }),
    languages.registerHoverProvider(PYTHON_SELECTORS, {
      async provideHover(model, position, token) {
        const found = await ask<Hover>('textDocument/hover', at(model, position), token)
        return (
          found && {
            contents: [{ value: shortenDocs(toMonacoMarkdown(found.contents)!.value) }],
            range: found.range && toMonacoRange(found.range),
          }
        )
      },
    }),
    languages.registerSignatureHelpProvider(WORKSPACE_SELECTOR, {
      signatureHelpTriggerCharacters: ['(', ','],
      signatureHelpRetriggerCharacters: [')'],
      async provideSignatureHelp(model, position, token) {
        const found = await ask<SignatureHelp>('textDocument/signatureHelp', at(model, position), token)
        return (
          found && {
            value: signaturesOf(found),
            dispose() {
              /* there is nothing to release */
            },
          }
        )
      },
    }),
    languages.registerDefinitionProvider(PYTHON_SELECTORS, {
      async provideDefinition(model, position, token) {
        return toMonacoLocations(
          await ask<Location[]>('textDocument/definition', at(model, position), token),
          modelAt,
          token,
        )
      },
    }),
  ]
}

function suggestionOf(item: CompletionItem, range: monaco.languages.CompletionItemRanges): Suggested {
  const { label, kind, sortText, filterText, insertText, textEdit, additionalTextEdits } = item
  return {
    label,
    sortText,
    filterText,
    kind: toCompletionKind(kind),
    insertText: textEdit?.newText ?? insertText ?? label,
    range: textEdit ? toMonacoRange(textEdit.range) : range,
    additionalTextEdits: additionalTextEdits?.map((edit) => ({ range: toMonacoRange(edit.range), text: edit.newText })),
    asked: item,
  }
}

/** [U54] Suggests the names with this first letter that are not in scope, after those that are. Each brings its import. */
function importsFor(
  letter: string,
  text: string,
  importable: readonly Importable[],
  inScope: readonly CompletionItem[],
  range: monaco.languages.CompletionItemRanges,
): Suggested[] {
  const taken = new Set(inScope.map(({ label }) => label))
  return importable
    .filter(({ name }) => name[0]!.toLowerCase() === letter.toLowerCase() && !taken.has(name))
    .map((one, i) => {
      const edit = importEdit(text, one, importable)
      return {
        label: { label: one.name, description: one.module ?? 'import' },
        detail: formatImportStatement(one),
        kind: monaco.languages.CompletionItemKind[one.module === null ? 'Module' : 'Reference'],
        sortText: `~${String(i).padStart(4, '0')}`,
        insertText: one.name,
        range,
        additionalTextEdits: [{ range: toMonacoRange(edit.range), text: edit.newText }],
      }
    })
}

const tagsOf = (tags: readonly number[] = []) =>
  tags.includes(DEPRECATED_ITEM) ? [monaco.languages.CompletionItemTag.Deprecated] : []

function signaturesOf({
  signatures,
  activeSignature = 0,
  activeParameter = 0,
}: SignatureHelp): monaco.languages.SignatureHelp {
  return {
    activeSignature,
    activeParameter,
    signatures: signatures.map((one) => ({
      label: one.label,
      documentation: toMonacoMarkdown(one.documentation),
      activeParameter: one.activeParameter,
      parameters: (one.parameters ?? []).map(({ label }) => ({ label })),
    })),
  }
}

/** Monaco can show a location only if its model exists. */
export async function toMonacoLocations(
  found: Location[] | null,
  modelAt: ModelLocator['modelAt'],
  token: monaco.CancellationToken,
): Promise<monaco.languages.Location[]> {
  const locations: monaco.languages.Location[] = []
  for (const { uri, range } of found ?? []) {
    const model = await modelAt(uri)
    if (token.isCancellationRequested) return []
    if (model !== null) locations.push({ uri: model.uri, range: toMonacoRange(range) })
  }
  return locations
}
