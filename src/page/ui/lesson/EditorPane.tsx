import { useLessonStores } from '../../stores/index.ts'
import { CodeEditor } from '../editor/CodeEditor.tsx'
import { SidebarButtons, WithSidebar } from '../files/Sidebar.tsx'
import { PlaceButton } from '../places/PlaceButton.tsx'
import { useIsPhone } from '../use-media-query.ts'
import { EditorStatus } from './EditorStatus.tsx'
import { EnlargeButton } from './EnlargeButton.tsx'
import { FileTabs } from './FileTabs.tsx'
import { Notices } from './Notices.tsx'
import { PANE } from './panes.ts'
import { SolutionButton } from './SolutionButton.tsx'
import bar from './EditorBar.module.css'
import styles from './Pane.module.css'

export function EditorPane({ withNotices = true }: { withNotices?: boolean }) {
  const { sitting } = useLessonStores()
  const isPhone = useIsPhone()
  return (
    <section className={styles.pane} aria-label="Code" tabIndex={-1} {...{ [PANE]: 'code' }}>
      <div className={bar.bar}>
        <SidebarButtons />
        <FileTabs />
        <div className={bar.run}>
          <SolutionButton />
          {isPhone && sitting === undefined && <PlaceButton />}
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
