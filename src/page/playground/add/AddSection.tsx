import { useId, useState, type ComponentType } from 'react'
import type { AddKind, Scaffold } from '../../../contract/scaffold.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { useRun } from '../../lab/index.ts'
import { Button, NOT_LOADED, plainToast } from '../../design/index.ts'
import type { AddFlowProps } from './AddFlow.tsx'
import { KINDS } from './kinds.ts'
import type { PlaygroundApp } from '../stores/ports.ts'
import styles from './Add.module.css'

/** [PG8] The buttons that add a service or a server to the project. The rest loads with the first click. */
export function AddSection() {
  const id = useId()
  const app = useAppStores<PlaygroundApp>()
  const isCluster = useRun(({ lab }) => lab?.cluster !== undefined)
  const [loaded, setLoaded] = useState<{ AddFlow: ComponentType<AddFlowProps>; scaffold: Scaffold } | null>(null)
  const [kind, setKind] = useState<AddKind | null>(null)
  const open = async (chosen: AddKind) => {
    try {
      const [{ AddFlow }, scaffold] = await Promise.all([import('./AddFlow.tsx'), app.scaffold()])
      setLoaded({ AddFlow, scaffold })
      setKind(chosen)
    } catch {
      plainToast(NOT_LOADED)
    }
  }
  // Additions write a Compose file, which would take the cluster's place.
  if (isCluster) return null
  return (
    <section aria-labelledby={id} className={styles.section}>
      <h2 id={id}>Add</h2>
      <div className={styles.kinds}>
        {Object.entries(KINDS).map(([each, { label, object, Icon }]) => (
          <Button
            key={each}
            size="sm"
            icon={<Icon />}
            aria-label={`Add ${object}`}
            onPress={() => void open(each as AddKind)}
          >
            {label}
          </Button>
        ))}
      </div>
      {loaded && <loaded.AddFlow scaffold={loaded.scaffold} kind={kind} onClose={() => setKind(null)} />}
    </section>
  )
}
