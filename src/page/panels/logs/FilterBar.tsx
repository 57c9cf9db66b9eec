import { X } from 'lucide-react'
import type { ReactNode } from 'react'
import { useLessonStores, useUi } from '../../lab/index.ts'
import { clockText, hasTerm, toggleFilterTerm, type LogsView, type Span } from '../../../views/reducers/index.ts'
import { Chips, fieldStyles, SelectField } from '../parts/fields.tsx'
import { levelChoices } from './levels.tsx'
import styles from './LogsPanel.module.css'

/** The filter as typed, the service and the levels. `request`: the request whose entries are shown. */
export function FilterBar({
  view,
  request,
  counted,
  children,
}: {
  view: LogsView
  request: Span | null
  counted: string
  children: ReactNode
}) {
  const { ui } = useLessonStores()
  const process = useUi((state) => state.selectedProcess)
  const filter = useUi((state) => state.logFilter)
  const { selectProcess, filterLogs } = ui.getState()
  // A service that was chosen on the map may have printed nothing yet.
  const processes = [
    ...new Set([...view.processes, ...view.workloads.values(), ...(process === null ? [] : [process])]),
  ].sort()
  return (
    <div className={styles.toolbar}>
      <input
        className={`${fieldStyles.input} ${styles.filter}`}
        type="search"
        aria-label="Filter the logs"
        placeholder="Text, status>=500, item=cup, -health"
        title="Filter by any word or field. A minus before a word excludes entries that contain it; `or` between two words finds entries with either."
        value={filter}
        onChange={(event) => filterLogs(event.target.value)}
      />
      {request !== null && (
        <button
          type="button"
          className={`${fieldStyles.chip} ${styles.request}`}
          aria-pressed
          title="Show the entries of all requests"
          onClick={() => ui.setState({ logRequest: null })}
        >
          {request.name || 'A request'} at {clockText(request.start)}
          <X aria-hidden />
        </button>
      )}
      <SelectField
        label="Entries of"
        hideLabel
        choices={[{ id: '', title: 'All services' }, ...processes.map((id) => ({ id, title: id }))]}
        value={process ?? ''}
        onChange={(id) => selectProcess(id === '' ? null : id)}
      />
      <Chips
        label="Levels"
        choices={levelChoices(view.levels)}
        pressed={(id) => hasTerm(filter, 'level', id)}
        onToggle={(id) => filterLogs(toggleFilterTerm(filter, 'level', id))}
      />
      <span className={styles.count}>{counted}</span>
      {children}
    </div>
  )
}
