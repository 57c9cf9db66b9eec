import { Suspense, useState } from 'react'
import { hasFailed } from '../shared/stores/progress/check-summary.ts'
import { isDeployed, useChecks, useLessonStores, useUi, useWorkspace } from '../lab/index.ts'
import type { EditorHandle } from '../editor/editor.ts'
import { CodeEditor } from '../editor/CodeEditor.tsx'
import { SidebarButtons, WithSidebar } from './files/Sidebar.tsx'
import { useIsPhone } from '../shared/use-media-query.ts'
import { Guarded } from '../design/Guarded.tsx'
import { EditorStatus } from './EditorStatus.tsx'
import { EnlargeButton } from './EnlargeButton.tsx'
import { FileTabs } from './FileTabs.tsx'
import { anchorOf } from './introduced-controls.ts'
import { PANE_ATTRIBUTE } from './panes.ts'
import { SolutionButton } from './SolutionButton.tsx'
import { Split } from './Split.tsx'
import bar from './EditorBar.module.css'
import styles from './Pane.module.css'
import { useParts } from './parts.ts'
import { lazyPart } from '../design/lazy.tsx'

const FileBeside = lazyPart(() => import('./FileBeside.tsx'))
const NotCounted = lazyPart(() => import('./NotCounted.tsx'))

/** `withFailure`: the Checks panel is out of view, so the last failure is shown here. */
export const EditorPane = (props: { withNotices?: boolean; withFailure?: boolean }) => (
  <Guarded title="The editor">
    <Code {...props} />
  </Guarded>
)

function Code({ withNotices = true, withFailure = true }) {
  const { Comparison, Debugger, FailureBar, Notices, RuntimeButton } = useParts()
  const isDebugging = useUi((ui) => ui.debugging !== null)
  const { kind, lesson } = useLessonStores()
  const isBesideTask = useWorkspace(
    ({ active }) => Object.keys(lesson.solution).length > 0 && !(active in lesson.solution),
  )
  const isPhone = useIsPhone()
  const beside = useUi((ui) => ui.beside)
  const [editor, setEditor] = useState<EditorHandle | null>(null)
  const [share, setShare] = useState(55)
  const isComparing = useUi((ui) => ui.comparison !== null)
  const [height, setHeight] = useState(45)
  const hasFailure = useChecks((checks) => checks.status !== 'running' && hasFailed(checks))
  const isObsolete = useUi((ui) => ui.isFailureObsolete)
  const isSplit = beside !== ''
  const second = <Suspense>{isSplit && editor !== null && <FileBeside editor={editor} path={beside} />}</Suspense>
  const editors = (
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
  )
  return (
    <section className={styles.pane} aria-label="Code" tabIndex={-1} {...{ [PANE_ATTRIBUTE]: 'code' }}>
      {isDebugging && <Debugger />}
      <div className={styles.pane} hidden={isDebugging}>
        <div className={bar.bar}>
          <SidebarButtons />
          <FileTabs />
          <div className={bar.run} style={{ anchorName: anchorOf('solution') }}>
            <SolutionButton />
            {isPhone && !isDeployed(kind) && <RuntimeButton />}
            <EnlargeButton part="code" />
          </div>
        </div>
        {withNotices && <Notices />}
        <WithSidebar>
          <Suspense>{isBesideTask && <NotCounted />}</Suspense>
          <div className={styles.fill}>
            <Split
              orientation="vertical"
              label="Height of the editor"
              share={height}
              onMove={setHeight}
              sides={[
                { id: 'editors', content: editors, minSize: 80, isFolded: false },
                {
                  id: 'comparison',
                  content: <Suspense>{isComparing && <Comparison />}</Suspense>,
                  minSize: 120,
                  isFolded: !isComparing,
                },
              ]}
            />
          </div>
          <EditorStatus hasEditor={editor !== null} />
        </WithSidebar>
      </div>
      <Suspense>{hasFailure && !isObsolete && <FailureBar editor={editor} isShown={withFailure} />}</Suspense>
    </section>
  )
}
