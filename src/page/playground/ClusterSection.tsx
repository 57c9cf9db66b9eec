import { useId } from 'react'
import { CHOSEN_BY_OPTION, CLUSTER_FILE, hasWorkload } from '../../contract/cluster-files.ts'
import { useLessonStores, useRun, useWorkspace } from '../lab/index.ts'
import { Button } from '../design/index.ts'
import { restartIfRunning } from './add/restart.ts'
import styles from './ClusterSection.module.css'

const CHOSEN = '# While this file exists, the project runs as a Kubernetes cluster, from its manifests.\n'

/** [KU11] Chooses between a project's manifests and its other way to run, such as a Compose file. */
export function ClusterSection() {
  const id = useId()
  const { workspace, run, folder } = useLessonStores()
  const isChosen = useWorkspace(({ files }) => Object.hasOwn(files, CLUSTER_FILE))
  const isByOption = useWorkspace(({ files }) => folder !== undefined && files[CLUSTER_FILE] === CHOSEN_BY_OPTION)
  const hasManifests = useWorkspace(({ files }) =>
    Object.entries(files).some(([path, text]) => hasWorkload(path, text)),
  )
  const isCluster = useRun(({ lab }) => lab?.cluster !== undefined)
  if (!isChosen && (!hasManifests || isCluster)) return null
  const choose = () => {
    workspace.getState().applyEdits({ [CLUSTER_FILE]: isChosen ? null : CHOSEN })
    void restartIfRunning(run)
  }
  return (
    <section aria-labelledby={id} className={styles.section}>
      <h2 id={id}>Kubernetes</h2>
      <p>
        {isByOption ? (
          <>
            This project runs as a cluster, because you opened it with <code>--cluster</code>. To run it without a
            cluster, open it without that option.
          </>
        ) : isChosen ? (
          <>
            This project runs as a cluster, because it has the file <code>{CLUSTER_FILE}</code>.
          </>
        ) : (
          'This project also has Kubernetes manifests.'
        )}
      </p>
      {/* The page cannot delete a file that is not in the folder. */}
      {!isByOption && (
        <p>
          <Button size="sm" onPress={choose}>
            {isChosen ? 'Run without the cluster' : 'Run as a cluster'}
          </Button>
        </p>
      )}
    </section>
  )
}
