import type { monaco } from './monaco.ts'

/** A part of Monaco's model that its types leave out. */
interface Tokenized {
  tokenization: { forceTokenization(line: number): void }
}

/**
 * Monaco indents after a colon only if it has tokenised all lines above, which it does in idle time. A slow machine
 * that runs a lab may have none, so do it when Enter is pressed.
 */
export function indentOnEnter(editor: monaco.editor.ICodeEditor): void {
  editor.onKeyDown(({ browserEvent: { key } }) => {
    const line = editor.getPosition()?.lineNumber
    if (key === 'Enter' && line !== undefined)
      (editor.getModel() as unknown as Tokenized).tokenization.forceTokenization(line)
  })
}
