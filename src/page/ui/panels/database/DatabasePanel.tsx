import { Database, RefreshCw } from 'lucide-react'
import { useState } from 'react'
import type { TableChoice } from '../../../../contract/table-inspection.ts'
import { getServerSystem } from '../../../../contract/lab.ts'
import { useRun, presentServices, withPods } from '../../../stores/index.ts'
import { clockText, databases, listWaitingSessions, type ServerView } from '../../../../views/reducers/index.ts'
import { IconButton } from '../../design/index.ts'
import { useLabStatus, useMoment, useView, useWholeView, type Moment } from '../../workbench/time/moment.ts'
import { Chips } from '../parts/fields.tsx'
import { NothingYet } from '../parts/NothingYet.tsx'
import { Locks } from './Locks.tsx'
import { Queries } from './Queries.tsx'
import { tableKey, tableLabel, type Reading } from './readings.ts'
import { Rows } from './Rows.tsx'
import { Statements } from './Statements.tsx'
import { TableTree } from './TableTree.tsx'
import { useReadings } from './use-readings.ts'
import styles from './DatabasePanel.module.css'

type View = 'rows' | 'query' | 'locks' | 'statements'

/** The lab's databases: their tables and rows, a query box, who waits for which lock, and the slowest statements. */
export function DatabasePanel() {
  const moment = useMoment()
  const names = useServers(moment)
  const { servers } = useView(databases, moment)
  const [view, setView] = useState<View>('rows')
  const [chosen, setChosen] = useState('')
  const [choices, setChoices] = useState<ReadonlyMap<string, TableChoice>>(new Map())
  const [refreshes, setRefreshes] = useState(0)
  const choiceOf = (server: string): TableChoice => choices.get(server) ?? {}
  const readingOf = useReadings(names, choiceOf, refreshes, moment)
  const { running } = useLabStatus(moment)

  const name = names.includes(chosen) ? chosen : names[0]
  if (name === undefined) {
    return (
      <NothingYet icon={<Database />} title="No database yet" meanwhile="Its tables appear here as soon as it runs.">
        Run the lab to see its tables and their rows.
      </NothingYet>
    )
  }
  const server = servers.get(name) ?? unused(name)
  const reading = readingOf(name)
  const { database, selected } = shownOf(reading, choiceOf(name))
  const waits = listWaitingSessions(server)
  const choose = (server: string, choice: TableChoice) => {
    setChosen(server)
    setChoices(new Map(choices).set(server, choice))
  }
  const notice = noticeOf(name, reading, moment, running)
  const table = view === 'rows' && selected ? `${selected.table.database} / ${tableLabel(selected.table)}` : ''
  const place = view === 'query' && database ? `in ${database.name}` : table
  return (
    <div className={styles.frame}>
      <div className={styles.panel}>
        <TableTree
          servers={names}
          readingOf={readingOf}
          selected={{ server: name, choice: selected?.table ?? { database: database?.name } }}
          onSelect={({ server, choice }) => {
            choose(server, choice)
            if (choice.name !== undefined) setView('rows')
          }}
        />
        <div className={styles.view}>
          <div className={styles.toolbar}>
            <Chips
              label="View"
              choices={[
                { id: 'rows', title: 'Rows' },
                { id: 'query', title: 'Query' },
                { id: 'locks', title: `Waiting ${waits.length}` },
                { id: 'statements', title: 'Slowest' },
              ]}
              pressed={(id) => id === view}
              onToggle={(id) => setView(id as View)}
            />
            <span className={styles.place} title={place}>
              {place}
            </span>
            <IconButton
              size="sm"
              label="Read the tables again"
              isDisabled={!running || moment.source.kind !== 'run'}
              onPress={() => setRefreshes(refreshes + 1)}
            >
              <RefreshCw aria-hidden />
            </IconButton>
          </div>
          {view === 'rows' && notice !== '' && <p className={styles.notice}>{notice}</p>}
          {view === 'rows' && selected && (
            <Rows selected={selected} fresh={reading.seen.get(tableKey(selected.table))?.fresh} />
          )}
          {view === 'rows' && !selected && database && <p className={styles.note}>{withoutRows(database)}</p>}
          {/* It stays mounted, so that a query that was typed is kept. */}
          <div className={styles.view} hidden={view !== 'query'}>
            <Queries
              key={name}
              server={server}
              contents={reading.contents}
              database={database?.name}
              moment={moment}
              onDatabase={(database) => choose(name, { database })}
              showWaiting={() => setView('locks')}
            />
          </div>
          {view === 'locks' && <Locks server={server} waits={waits} now={moment.now} />}
          {view === 'statements' && <Statements server={server} />}
        </div>
      </div>
    </div>
  )
}

/** The names of the PostgreSQL servers in the lab or in the log in view. */
function useServers(moment: Moment): string[] {
  const lab = useRun((run) => withPods(run.lab, moment.events))
  const inLab = presentServices(lab)
  const isDeleted = (name: string) => lab?.services.some((one) => one.name === name && one.pod?.isDeleted)
  const inLog = [...useWholeView(databases, moment).servers.keys()].filter((name) => !isDeleted(name))
  if (moment.events.length === 0) return []
  return [
    ...new Set([
      ...inLab.filter((service) => getServerSystem(service) === 'postgres').map(({ name }) => name),
      ...inLog,
    ]),
  ]
}

const unused = (name: string): ServerView => ({ name, sessions: new Map(), statements: new Map(), queries: new Map() })

/** The database in which queries run, and the rows to show if they belong to it. */
function shownOf({ contents }: Reading, choice: TableChoice) {
  const { databases = [], selected = null } = contents ?? {}
  const named = (wanted: string | undefined) => databases.find(({ name }) => name === wanted)
  const database = named(choice.database) ?? named(selected?.table.database) ?? databases[0]
  return { database, selected: selected?.table.database === database?.name ? selected : null }
}

function withoutRows({ name, tables, error }: NonNullable<Reading['contents']>['databases'][number]): string {
  if (error !== undefined) return `Cannot open the database ${name}: ${error}.`
  return tables.length === 0 ? `The database ${name} has no tables yet.` : 'Choose a table to see its rows.'
}

/** Says why there are no rows, or why they are not those of the moment in view; '' if all is well. */
function noticeOf(server: string, { contents, error }: Reading, moment: Moment, isRunning: boolean): string {
  if (moment.source.kind !== 'run')
    return 'This run is over, and its rows were not kept. Waiting and Slowest show what its services did.'
  const why = isRunning ? error : 'The lab is not running.'
  if (contents === null) return why || `Waiting for ${server}\u2026`
  if (why !== '') return `${why} These are the last rows that were read.`
  return moment.past ? `These are the rows as they are now, not as they were at ${clockText(moment.now)}.` : ''
}
