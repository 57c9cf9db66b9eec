import { useLessonStores } from '../../stores/index.ts'
import { CodeEditor } from '../editor/CodeEditor.tsx'
import { SidebarButtons, WithSidebar } from './files/Sidebar.tsx'
import { useIsPhone } from '../common/use-media-query.ts'
import { EditorStatus } from './EditorStatus.tsx'
import { EnlargeButton } from './EnlargeButton.tsx'
import { FileTabs } from './FileTabs.tsx'
import { PANE } from './panes.ts'
import { SolutionButton } from './SolutionButton.tsx'
import bar from './EditorBar.module.css'
import styles from './Pane.module.css'
import { useParts } from './parts.ts'

export function EditorPane({ withNotices = true }: { withNotices?: boolean }) {
  const { Notices, RuntimeButton } = useParts()
  const { sitting } = useLessonStores()
  const isPhone = useIsPhone()
  return (
    <section className={styles.pane} aria-label="Code" tabIndex={-1} {...{ [PANE]: 'code' }}>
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
          <CodeEditor />
        </div>
        <EditorStatus />
      </WithSidebar>
    </section>
  )
}
