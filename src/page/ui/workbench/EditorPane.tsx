import { lazy, Suspense, useState } from 'react'
import { useLessonStores, useUi } from '../../stores/index.ts'
import type { EditorHandle } from '../editor/editor.ts'
import { CodeEditor } from '../editor/CodeEditor.tsx'
import { SidebarButtons, WithSidebar } from './files/Sidebar.tsx'
import { useIsPhone } from '../common/use-media-query.ts'
import { EditorStatus } from './EditorStatus.tsx'
import { EnlargeButton } from './EnlargeButton.tsx'
import { FileTabs } from './FileTabs.tsx'
import { PANE_ATTRIBUTE } from './panes.ts'
import { SolutionButton } from './SolutionButton.tsx'
import { Split } from './Split.tsx'
import bar from './EditorBar.module.css'
import styles from './Pane.module.css'
import { useParts } from './parts.ts'

const FileBeside = lazy(() => import('./FileBeside.tsx'))

export function EditorPane({ withNotices = true }: { withNotices?: boolean }) {
  const { Debugger, Notices, RuntimeButton } = useParts()
  const isDebugging = useUi((ui) => ui.debugging !== null)
  const { sitting } = useLessonStores()
  const isPhone = useIsPhone()
  const beside = useUi((ui) => ui.beside)
  const [editor, setEditor] = useState<EditorHandle | null>(null)
  const [share, setShare] = useState(55)
  const isSplit = beside !== ''
  const second = <Suspense>{isSplit && editor !== null && <FileBeside editor={editor} path={beside} />}</Suspense>
  return (
    <section className={styles.pane} aria-label="Code" tabIndex={-1} {...{ [PANE_ATTRIBUTE]: 'code' }}>
      {isDebugging && <Debugger />}
      <div className={styles.pane} hidden={isDebugging}>
        <div className={bar.bar}>
          <SidebarButtons />
          <FileTabs />
          <div className={bar.run}>
            <SolutionButton />
            {isPhone && sitting === undefined && <RuntimeButton />}
            <EnlargeButton part="code" />
          </div>
        </div>
        {withNotices && <Notices />}
        <WithSidebar>
          <div className={styles.fill}>
            <Split
              orientation={isPhone ? 'vertical' : 'horizontal'}
              label="Size of the first editor"
              share={share}
              onMove={setShare}
              sides={[
                { id: 'editor', content: <CodeEditor onMounted={setEditor} />, minSize: 100, isFolded: false },
                { id: 'beside', content: second, minSize: 100, isFolded: !isSplit },
              ]}
            />
          </div>
          <EditorStatus />
        </WithSidebar>
      </div>
    </section>
  )
}
