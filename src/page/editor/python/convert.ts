import { monaco } from '../monaco.ts'
import { DEPRECATED, ERROR, UNNECESSARY, WARNING } from './protocol.ts'
import type { Diagnostic, Markup, Position, Range, TextEdit } from './protocol.ts'

/** Converts between the Language Server Protocol, which counts from 0, and Monaco, which counts from 1. */
export const toLspPosition = ({ lineNumber, column }: monaco.IPosition): Position => ({
  line: lineNumber - 1,
  character: column - 1,
})

export const toMonacoRange = ({ start, end }: Range): monaco.IRange => ({
  startLineNumber: start.line + 1,
  startColumn: start.character + 1,
  endLineNumber: end.line + 1,
  endColumn: end.character + 1,
})

/** Monaco refuses these edits if the model has changed since `versionId`. */
export const workspaceEdits = (
  model: monaco.editor.ITextModel,
  edits: readonly TextEdit[],
  versionId = model.getVersionId(),
): monaco.languages.IWorkspaceTextEdit[] =>
  edits.map(({ range, newText }) => ({
    resource: model.uri,
    versionId,
    textEdit: { range: toMonacoRange(range), text: newText },
  }))

export const toMonacoMarkdown = (text: Markup | undefined): monaco.IMarkdownString | undefined =>
  text === undefined ? undefined : { value: typeof text === 'string' ? text : text.value }

/** In the protocol's order, which starts at 1. */
const KINDS = [
  'Text',
  'Method',
  'Function',
  'Constructor',
  'Field',
  'Variable',
  'Class',
  'Interface',
  'Module',
  'Property',
  'Unit',
  'Value',
  'Enum',
  'Keyword',
  'Snippet',
  'Color',
  'File',
  'Reference',
  'Folder',
  'EnumMember',
  'Constant',
  'Struct',
  'Event',
  'Operator',
  'TypeParameter',
] as const

export const toCompletionKind = (kind = 1): monaco.languages.CompletionItemKind =>
  monaco.languages.CompletionItemKind[KINDS[kind - 1] ?? 'Text']

export function toMonacoMarker({ range, severity, message, tags = [] }: Diagnostic): monaco.editor.IMarkerData {
  const { MarkerSeverity, MarkerTag } = monaco
  return {
    ...toMonacoRange(range),
    message: firstLine(message),
    severity:
      severity === ERROR ? MarkerSeverity.Error : severity === WARNING ? MarkerSeverity.Warning : MarkerSeverity.Hint,
    tags: tags.flatMap((tag) =>
      tag === UNNECESSARY ? [MarkerTag.Unnecessary] : tag === DEPRECATED ? [MarkerTag.Deprecated] : [],
    ),
  }
}

/** The remaining lines only derive the same error from the types. */
const firstLine = (message: string): string => message.split('\n', 1)[0]!
