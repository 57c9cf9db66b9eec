import { useEffect, useMemo, useState } from 'react'
import { ListBox, ListBoxItem } from 'react-aria-components'
import { useStore } from 'zustand'
import { applyEdits, editsOf } from '../../stores/files.ts'
import { canEdit, useLessonStores, useWorkspace } from '../../stores/index.ts'
import { MOST_VERSIONS } from '../../stores/versions/merge.ts'
import type { Version } from '../../stores/versions/types.ts'
import type { VersionsStore } from '../../stores/versions/versions.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button, Mark, Tabs, tell } from '../design/index.ts'
import { FileComparison } from '../workbench/FileComparison.tsx'
import { restoreVersion } from './restore.ts'
import styles from './Versions.module.css'

const TITLE = 'Your versions'
const LIMIT = `Every Check keeps a version. This lesson keeps the latest ${MOST_VERSIONS}, and always the last one that passed.`

/** [U59] Lists the versions that Check has kept, and compares one of them with the learner's present files. */
export default function VersionsDialog({ onClose }: { onClose(): void }) {
  const { versions } = useLessonStores()
  const [store, setStore] = useState<VersionsStore | null>(null)
  useEffect(() => {
    versions?.()
      .then(async (opened) => {
        await opened.getState().load()
        setStore(opened)
      })
      .catch(() => {
        onClose()
        tell('Your versions could not be loaded. Check the connection and try again.')
      })
  }, [versions, onClose])
  return store && <Versions store={store} onClose={onClose} />
}

function Versions({ store, onClose }: { store: VersionsStore; onClose(): void }) {
  const stores = useLessonStores()
  const { versions, problem } = useStore(store)
  const start = useWorkspace((workspace) => workspace.start)
  const files = useWorkspace((workspace) => workspace.files)
  const isEditing = useWorkspace((workspace) => canEdit(workspace.hold))
  const rows = useMemo(
    () =>
      versions.map((version, i) => ({
        id: `${version.at}:${versions.slice(i).filter(({ at }) => at === version.at).length}`,
        version,
        changes: editsOf(files, applyEdits(start, version.edits)),
      })),
    [versions, start, files],
  )
  const [chosenId, choose] = useState<unknown>()
  const differs = ({ changes }: (typeof rows)[number]) => Object.keys(changes).length > 0
  const chosen = rows.find(({ id }) => id === chosenId) ?? rows.find(differs) ?? rows[0]
  if (chosen === undefined)
    return (
      <Dialog title={TITLE} isOpen onClose={onClose}>
        You have no versions of this lesson yet. {LIMIT} {problem}
      </Dialog>
    )
  const lastPassing = versions.find(({ outcome }) => outcome === 'passed')
  const restore = () => {
    onClose()
    restoreVersion(stores, store, chosen.version, `the version of ${timeOf(chosen.version)}`, tell)
  }
  return (
    <Dialog
      title={TITLE}
      isOpen
      onClose={onClose}
      size="lg"
      actions={
        <>
          <p className={styles.limit}>{problem || LIMIT}</p>
          <Button variant="primary" isDisabled={!isEditing || !differs(chosen)} onPress={restore}>
            Restore this version
          </Button>
        </>
      }
    >
      <div className={styles.versions}>
        <ListBox
          aria-label="Versions"
          className={styles.list!}
          selectionMode="single"
          selectionBehavior="replace"
          disallowEmptySelection
          selectedKeys={[chosen.id]}
          onSelectionChange={(keys) => choose([...keys][0])}
        >
          {rows.map((row) => (
            <ListBoxItem key={row.id} id={row.id} textValue={resultOf(row.version)} className={styles.version!}>
              <span className={styles.result}>
                {row.version.total > 0 && <Mark meaning={row.version.outcome === 'passed' ? 'healthy' : 'failed'} />}
                {resultOf(row.version)}
              </span>
              <span className={styles.when}>
                {[timeOf(row.version), row.version === lastPassing && 'last passing', !differs(row) && 'as now']
                  .filter(Boolean)
                  .join(' · ')}
              </span>
            </ListBoxItem>
          ))}
        </ListBox>
        <Changes changes={chosen.changes} />
      </div>
    </Dialog>
  )
}

/** Shows what restoring a version would change, file by file. */
function Changes({ changes }: { changes: Version['edits'] }) {
  const files = useWorkspace((workspace) => workspace.files)
  const [wanted, setWanted] = useState(useWorkspace((workspace) => workspace.active))
  const paths = Object.keys(changes).sort()
  if (paths.length === 0) return <p className={styles.same}>Your files are the same as this version.</p>
  return (
    <Tabs
      label="Files that differ"
      className={styles.changes!}
      selected={paths.includes(wanted) ? wanted : paths[0]!}
      onSelect={setWanted}
      items={paths.map((path) => ({
        id: path,
        title: path,
        content: (
          <FileComparison
            path={path}
            mine={files[path] ?? ''}
            theirs={changes[path] ?? ''}
            whose="This version’s"
            labels={[
              files[path] === undefined ? 'Now: no such file' : 'Your file now',
              changes[path] === null ? 'This version: no such file' : 'This version',
            ]}
          />
        ),
      }))}
    />
  )
}

function resultOf({ outcome, passed, total }: Version): string {
  if (outcome === 'replaced') return 'Before restoring'
  return outcome === 'unchecked' ? 'No result' : `${passed} of ${total} passed`
}

/** The earliest releases did not store when a lesson passed. */
const timeOf = ({ at }: Version): string =>
  at === 0
    ? 'an earlier visit'
    : new Date(at).toLocaleString('en-GB', { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' })
