import { Plus } from 'lucide-react'
import { useState, type ComponentType } from 'react'
import type { AddKind, Scaffold } from '../../../contract/scaffold.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { useRun } from '../../lab/index.ts'
import { Button, Menu, NOT_LOADED, plainToast } from '../../design/index.ts'
import type { AddFlowProps } from './AddFlow.tsx'
import { KINDS } from './kinds.ts'
import type { PlaygroundApp } from '../stores/ports.ts'
import styles from './Add.module.css'

/** [PG8] The menu that adds a service or a server to the project. The rest loads with the first choice. */
export function AddSection() {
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
  const entries = Object.entries(KINDS).map(([id, { label, Icon }]) => ({
    id,
    title: label,
    icon: <Icon />,
    onSelect: () => void open(id as AddKind),
  }))
  return (
    <section aria-label="Add" className={styles.section}>
      <Menu label="Add to the project" entries={entries}>
        <Button icon={<Plus aria-hidden />}>Add a service, database or broker</Button>
      </Menu>
      {loaded && <loaded.AddFlow scaffold={loaded.scaffold} kind={kind} onClose={() => setKind(null)} />}
    </section>
  )
}
