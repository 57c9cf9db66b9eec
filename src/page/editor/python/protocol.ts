/**
 * The parts of the Language Server Protocol that the editor uses.
 * Source: https://microsoft.github.io/language-server-protocol/specifications/lsp/3.17/specification/
 */
export interface Position {
  line: number
  character: number
}
export interface Range {
  start: Position
  end: Position
}
export interface Location {
  uri: string
  range: Range
}
export interface TextEdit {
  range: Range
  newText: string
}
export interface WorkspaceEdit {
  documentChanges?: { textDocument: { uri: string }; edits: TextEdit[] }[]
}
export type Markup = string | { kind: string; value: string }

export interface CompletionItem {
  label: string
  kind?: number
  detail?: string
  documentation?: Markup
  sortText?: string
  filterText?: string
  insertText?: string
  textEdit?: TextEdit
  additionalTextEdits?: TextEdit[]
  tags?: number[]
  data?: unknown
}
export interface CompletionList {
  items: CompletionItem[]
}
export interface Hover {
  contents: Markup
  range?: Range
}
export interface SignatureHelp {
  signatures: {
    label: string
    documentation?: Markup
    parameters?: { label: string | [number, number]; documentation?: Markup }[]
    activeParameter?: number
  }[]
  activeSignature?: number
  activeParameter?: number
}

export interface Diagnostic {
  range: Range
  severity?: number
  code?: string | number
  message: string
  tags?: number[]
}
export interface PublishedDiagnostics {
  uri: string
  diagnostics: Diagnostic[]
}

/** Enum values of the protocol. */
export const ERROR = 1
export const WARNING = 2
export const UNNECESSARY = 1
export const DEPRECATED = 2
/** A tag of completions; diagnostics use other numbers. */
export const DEPRECATED_ITEM = 1
