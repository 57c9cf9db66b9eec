import { useEffect } from 'react'
import type { EditorHandle } from './editor.ts'
import { useMarkers } from './use-markers.ts'

/** [U18] Underlines the problems. It is a component of its own, so that its code loads after the editor's. */
export default function Markers({ editor }: { editor: EditorHandle }) {
  const markers = useMarkers()
  useEffect(() => editor.setMarkers(markers), [editor, markers])
  return null
}
