import { useMemo, useState } from 'react'
import { useStore } from 'zustand/react'
import { findLabFile } from '../../../contract/lab.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { plural } from '../../../lib/plural.ts'
import { ProjectText } from '../ProjectText.tsx'
import { findNestedProjects } from './stores/nested-projects.ts'
import { useRun, useWorkspace, type OpenFolder } from '../../lab/index.ts'
import { ProjectChecks } from '../breaks/ProjectChecks.tsx'
import { Button } from '../../design/index.ts'
import { AddSection } from '../add/AddSection.tsx'
import { ClusterSection } from '../ClusterSection.tsx'
import { PackagesSection } from '../packages/PackagesSection.tsx'
import { Sections } from '../../lesson/LessonText.tsx'
import { useReadme } from '../use-readme.ts'
import styles from '../../design/Prose.module.css'

/** The text beside a folder's code: its README, and what can be done with the folder here. */
export function FolderProse({ folder }: { folder: OpenFolder }) {
  const sections = useReadme()
  const hasLab = useWorkspace((workspace) => findLabFile(workspace.files) !== undefined)
  return (
    <ProjectText name={folder.name}>
      <Facts folder={folder} />
      <ClusterSection />
      {hasLab && <AddSection />}
      {hasLab && <PackagesSection />}
      {hasLab && <ProjectChecks />}
      {sections.length > 0 && <Sections sections={sections} untitled="README" />}
      {sections.length === 0 ? (
        <section aria-labelledby="ways-on">
          <h2 id="ways-on">What you can do here</h2>
          <WaysOn />
        </section>
      ) : (
        <details className={styles.ways}>
          <summary>What you can do here</summary>
          <section>
            <WaysOn />
          </section>
        </details>
      )}
    </ProjectText>
  )
}

function Facts({ folder }: { folder: OpenFolder }) {
  const left = useStore(folder.store, (state) => state.left)
  const count = useWorkspace((workspace) => Object.keys(workspace.files).length)
  const hasLab = useWorkspace((workspace) => findLabFile(workspace.files) !== undefined)
  return (
    <header className={styles.facts}>
      <p className={styles.summary}>
        Your folder <b>{folder.name}</b>: your edits are saved to it, and changes made there appear here.
      </p>
      <p className={styles.minutes}>{plural(count, 'file')}.</p>
      {left.map(({ path, why }) => (
        <p key={path} className={styles.minutes}>
          <b>{path}</b> is left out of the lab: {why}.
        </p>
      ))}
      {!hasLab && <NoLab folder={folder} />}
    </header>
  )
}

/** Nothing can run here: the folder is empty, or its projects are in subfolders. */
function NoLab({ folder }: { folder: OpenFolder }) {
  const files = useWorkspace((workspace) => workspace.files)
  const { lessons, labs } = useMemo(() => findNestedProjects(files), [files])
  const [problem, setProblem] = useState('')
  const addFirst = () => void folder.addFirstFiles?.().catch((error: unknown) => setProblem(getErrorMessage(error)))
  if (lessons.length > 0) {
    return (
      <div className={styles.first}>
        <p>
          {lessons.includes('')
            ? 'This is a lesson'
            : lessons.length === 1
              ? `There is a lesson in ${lessons[0]}`
              : `These are ${lessons.length} lessons, such as ${lessons[0]}`}
          : a lesson is assembled from a template, start and solution, so this folder cannot run as it is.
        </p>
        <p>
          <code>npm run dev</code> shows lessons as learners see them, and <code>npx faultline check FOLDER</code>{' '}
          validates them.
        </p>
      </div>
    )
  }
  return (
    <div className={styles.first}>
      {labs.length > 0 && (
        <p>
          There {labs.length === 1 ? 'is a lab' : 'are labs'} in a subfolder: open the folder{' '}
          {labs.slice(0, 3).join(', or ')}
          {labs.length > 3 && `, or one of ${labs.length - 3} more`} itself to run it.
        </p>
      )}
      <p>There is no compose.yaml {labs.length > 0 ? 'here' : 'yet'} to define which services run.</p>
      <Button variant={labs.length > 0 ? 'secondary' : 'primary'} onPress={addFirst}>
        Add a first service
      </Button>
      {problem !== '' && <p role="alert">{problem}</p>}
    </div>
  )
}

function WaysOn() {
  const file = useWorkspace((workspace) => findLabFile(workspace.files) ?? 'compose.yaml')
  const isCluster = useRun(({ lab }) => lab?.cluster !== undefined)
  return (
    <ul>
      {isCluster ? (
        <li>
          <b>Run</b> applies the manifests to a new cluster. Apply your edits with{' '}
          <a href="#" data-kubectl="kubectl help">
            kubectl
          </a>
          .
        </li>
      ) : (
        <li>
          <b>Run</b> starts the services of{' '}
          <a href="#" data-file={file}>
            {file}
          </a>
          . Changing a file restarts its service.
        </li>
      )}
      <li>
        <a href="#" data-panel="requests">
          Send requests
        </a>
        , or open a service’s own pages in the{' '}
        <a href="#" data-panel="preview">
          preview
        </a>
        .
      </li>
      <li>
        <a href="#" data-panel="faults">
          Break something
        </a>
        : cut a link, slow a service down or crash a broker.
      </li>
      <li>
        Checks are tests in <code>checks/test_NAME.py</code> that take the lab as an argument:{' '}
        <code>def test_orders(lab):</code>. The{' '}
        <a href="#" data-panel="checks">
          Check panel
        </a>{' '}
        runs them, and so does <code>npx faultline test FOLDER</code>.
      </li>
      <li>If the folder has a README.md, it is shown here.</li>
    </ul>
  )
}
