import { Database, RefreshCw } from 'lucide-react'
import { useState } from 'react'
import type { TableChoice } from '../../../contract/table-inspection.ts'
import { databases, listWaitingSessions, type ServerView } from '../../../views/reducers/index.ts'
import { IconButton } from '../../design/index.ts'
import { useLabStatus, useMoment, useView } from '../../workbench/time/moment.ts'
import { Chips } from '../parts/fields.tsx'
import { NothingYet } from '../parts/NothingYet.tsx'
import { Locks } from './Locks.tsx'
import { noticeOf, withoutRows } from './notices.ts'
import { Queries } from './Queries.tsx'
import { tableKey, tableLabel, type Reading } from './readings.ts'
import { Rows } from './Rows.tsx'
import { Statements } from './Statements.tsx'
import { TableTree } from './TableTree.tsx'
import { useReadings } from './use-readings.ts'
import { useSources } from './use-sources.ts'
import styles from './DatabasePanel.module.css'

type View = 'rows' | 'query' | 'locks' | 'statements'

/**
 * The lab's databases, with their tables and rows. PostgreSQL also has a query box, who waits for which lock, and the
 * slowest statements.
 */
export function DatabasePanel() {
  const moment = useMoment()
  const sources = useSources(moment)
  const { servers } = useView(databases, moment)
  const [chosenView, setView] = useState<View>('rows')
  const [chosen, setChosen] = useState('')
  const [choices, setChoices] = useState<ReadonlyMap<string, TableChoice>>(new Map())
  const [refreshes, setRefreshes] = useState(0)
  const choiceOf = (server: string): TableChoice => choices.get(server) ?? {}
  const readingOf = useReadings(sources, choiceOf, refreshes, moment)
  const { running } = useLabStatus(moment)

  const source =
    sources.find(({ name }) => name === chosen) ??
    sources.find(({ name, system }) => system === 'postgres' || readingOf(name).contents?.databases.length) ??
    sources[0]
  if (source === undefined) {
    return (
      <NothingYet icon={<Database />} title="No database yet" meanwhile="Tables appear once the database is running.">
        Run the lab to see its tables and their rows.
      </NothingYet>
    )
  }
  const { name, system } = source
  const isPostgres = system === 'postgres'
  const view = isPostgres ? chosenView : 'rows'
  const server = servers.get(name) ?? unused(name)
  const reading = readingOf(name)
  const { database, selected } = shownOf(reading, choiceOf(name))
  const waits = listWaitingSessions(server)
  const choose = (server: string, choice: TableChoice) => {
    setChosen(server)
    setChoices(new Map(choices).set(server, choice))
  }
  const notice = noticeOf(source, reading, database, moment, running)
  const emptiness = selected ? '' : withoutRows(source, reading, database)
  const table = view === 'rows' && selected ? `${selected.table.database} / ${tableLabel(selected.table)}` : ''
  const place = view === 'query' && database ? `in ${database.name}` : table
  return (
    <div className={styles.frame}>
      <div className={styles.panel}>
        <TableTree
          sources={sources}
          readingOf={readingOf}
          selected={{ server: name, choice: selected?.table ?? { database: database?.name } }}
          onSelect={({ server, choice }) => {
            choose(server, choice)
            if (choice.name !== undefined) setView('rows')
          }}
        />
        <div className={styles.view}>
          <div className={styles.toolbar}>
            {isPostgres ? (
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
            ) : (
              <span className={styles.soft}>SQLite</span>
            )}
            <span className={styles.place} title={place}>
              {place}
            </span>
            <IconButton
              size="sm"
              label="Refresh the tables"
              isDisabled={!running || moment.source.kind !== 'run'}
              onPress={() => setRefreshes(refreshes + 1)}
            >
              <RefreshCw aria-hidden />
            </IconButton>
          </div>
          {view === 'rows' && notice !== '' && <p className={styles.notice}>{notice}</p>}
          {view === 'rows' && selected && (
            <Rows selected={selected} system={system} fresh={reading.seen.get(tableKey(selected.table))?.fresh} />
          )}
          {view === 'rows' && emptiness !== '' && <p className={styles.note}>{emptiness}</p>}
          {/* It stays mounted, so that a query that was typed is kept. */}
          {isPostgres && (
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
          )}
          {view === 'locks' && <Locks server={server} waits={waits} now={moment.now} />}
          {view === 'statements' && <Statements server={server} />}
        </div>
      </div>
    </div>
  )
}

const unused = (name: string): ServerView => ({ name, sessions: new Map(), statements: new Map(), queries: new Map() })

/** The database in which queries run, and the rows to show if they belong to it. */
function shownOf({ contents }: Reading, choice: TableChoice) {
  const { databases = [], selected = null } = contents ?? {}
  const named = (wanted: string | undefined) => databases.find(({ name }) => name === wanted)
  const database = named(choice.database) ?? named(selected?.table.database) ?? databases[0]
  return { database, selected: selected?.table.database === database?.name ? selected : null }
}
