import { useMemo, useState } from 'react'
import { ListBox, ListBoxItem } from 'react-aria-components'
import { applyEdits, computeFileEdits, type ProjectFiles } from '../../shared/stores/files.ts'
import type { Version } from './stores/types.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button, Mark, Tabs } from '../../design/index.ts'
import { FileComparison } from '../FileComparison.tsx'
import styles from './Versions.module.css'

interface BrowserProps {
  title: string
  /** What is said below the list, and in its place if there is no version. */
  note: string
  empty: string
  versions: readonly Version[]
  /** The files that the versions' edits apply to, the present ones, and the one to compare first. */
  start: ProjectFiles
  files: ProjectFiles
  active: string
  isEditing: boolean
  /** `name` describes the version in a sentence. */
  onRestore(version: Version, name: string): void
  onClose(): void
}

/** Lists versions of some files, and compares one of them with the present files. */
export function VersionBrowser(props: BrowserProps) {
  const { title, note, empty, versions, start, files, active, isEditing, onRestore, onClose } = props
  const rows = useMemo(
    () =>
      versions.map((version, i) => ({
        id: `${version.at}:${versions.slice(i).filter(({ at }) => at === version.at).length}`,
        version,
        changes: computeFileEdits(files, applyEdits(start, version.edits)),
      })),
    [versions, start, files],
  )
  const [chosenId, choose] = useState<unknown>()
  const differs = ({ changes }: (typeof rows)[number]) => Object.keys(changes).length > 0
  const chosen = rows.find(({ id }) => id === chosenId) ?? rows.find(differs) ?? rows[0]
  if (chosen === undefined)
    return (
      <Dialog title={title} isOpen onClose={onClose}>
        {empty}
      </Dialog>
    )
  const lastPassing = versions.find(({ outcome }) => outcome === 'passed')
  const restore = () => {
    onClose()
    onRestore(chosen.version, `the version of ${timeOf(chosen.version)}`)
  }
  return (
    <Dialog
      title={title}
      isOpen
      onClose={onClose}
      size="lg"
      actions={
        <>
          <p className={styles.limit}>{note}</p>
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
        <Changes changes={chosen.changes} files={files} active={active} />
      </div>
    </Dialog>
  )
}

/** Shows what restoring a version would change, file by file. */
function Changes({ changes, files, active }: { changes: Version['edits'] } & Pick<BrowserProps, 'files' | 'active'>) {
  const [wanted, setWanted] = useState(active)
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
            mine={files[path]}
            theirs={changes[path]}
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
  if (outcome === 'replaced') return 'Before replacing'
  if (outcome === 'backup') return 'From a backup'
  return outcome === 'unchecked' ? 'No result' : `${passed} of ${total} passed`
}

/** The earliest releases did not store when a lesson passed. */
const timeOf = ({ at }: Version): string =>
  at === 0
    ? 'an earlier visit'
    : new Date(at).toLocaleString('en-GB', { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' })
