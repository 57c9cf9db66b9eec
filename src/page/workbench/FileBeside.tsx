import { useEffect, useRef } from 'react'
import { X } from 'lucide-react'
import { useLessonStores, useWorkspace } from '../lab/index.ts'
import { classes, IconButton } from '../design/index.ts'
import { editorActions } from '../editor/actions.ts'
import type { EditorHandle } from '../editor/editor.ts'
import styles from './FileBeside.module.css'

/** [U56] The second editor, with the choice of its file. It closes when that file's tab does. */
export default function FileBeside({ editor, path }: { editor: EditorHandle; path: string }) {
  const { ui, workspace } = useLessonStores()
  const files = useWorkspace((state) => state.files)
  const host = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // Only files with a tab are checked for problems.
    const { open, active, show } = workspace.getState()
    if (!open.includes(path)) {
      show(path)
      show(active)
    }
    const unmount = editor.mountBeside(host.current!, path)
    const unsubscribe = workspace.subscribe((now) => now.open.includes(path) || ui.setState({ beside: '' }))
    return () => {
      unsubscribe()
      unmount()
    }
  }, [editor, path, ui, workspace])
  const close = () => {
    ui.getState().showBeside('')
    editorActions.focus?.()
  }
  return (
    <div className={styles.beside} role="group" aria-label="Second editor">
      <div className={styles.bar}>
        <select aria-label="File" value={path} onChange={({ target }) => ui.getState().showBeside(target.value)}>
          {Object.keys(files)
            .filter((name) => typeof files[name] === 'string')
            .sort()
            .map((name) => (
              <option key={name}>{name}</option>
            ))}
        </select>
        <IconButton label="Close the second editor" size="sm" onPress={close}>
          <X />
        </IconButton>
      </div>
      <div className={styles.frame}>
        <div ref={host} className={classes(styles.host, 'monaco-component')} />
      </div>
    </div>
  )
}
