import { useState } from 'react'
import { Rocket } from 'lucide-react'
import { minutesText } from '../../course/sitting/action-text.ts'
import type { Deployment } from './stores/state.ts'
import { EmptyState } from '../design/index.ts'
import { DeploymentDialog } from './DeploymentDialog.tsx'
import { useSitting } from './use-sitting.ts'
import styles from './scoring/sitting.module.css'

/** Everything that was deployed during the sitting, by the candidate or by a colleague. */
export function Deployments() {
  const deployments = useSitting((state) => state.deployments)
  const isCatchingUp = useSitting(({ phase }) => phase !== 'running' && phase !== 'paused' && phase !== 'over')
  if (deployments.length === 0)
    return (
      <EmptyState icon={<Rocket />} title={isCatchingUp ? 'Waiting for the lab' : 'No deployments yet'}>
        Each deployment appears here with its diff, whether it is yours or a colleague’s.
      </EmptyState>
    )
  return (
    <ol className={styles.mails} aria-label="Deployments, newest first">
      {deployments.map((deployment) => (
        <li key={deployment.seq} className={styles.deployment}>
          <p className={styles.sender}>
            <b>{titleOf(deployment)}</b>
            <span>{minutesText(deployment.t)}</span>
          </p>
          <ul>
            {deployment.changes.map(({ path, before, after }) => (
              <li key={path}>
                <DiffLink deployment={deployment} path={path} />{' '}
                <span className={styles.faint}>{before === null ? 'added' : after === null ? 'deleted' : ''}</span>
              </li>
            ))}
          </ul>
        </li>
      ))}
    </ol>
  )
}

const titleOf = ({ isOwn, services }: Deployment): string =>
  `${isOwn ? 'You' : 'A colleague'} deployed ${services.join(', ')}`

/** A file's path, which opens what a deployment changed in it. */
export function DiffLink({ deployment, path }: { deployment: Deployment; path: string }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <button type="button" className={styles.link} aria-label={`Diff of ${path}`} onClick={() => setOpen(true)}>
        {path}
      </button>
      {isOpen && (
        <DeploymentDialog
          title={`${titleOf(deployment)} at ${minutesText(deployment.t)}`}
          changes={deployment.changes}
          first={path}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  )
}
