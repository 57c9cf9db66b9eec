import type { DatabaseContents } from '../../../contract/table-inspection.ts'
import { clockText } from '../../../views/reducers/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import type { Reading, Source } from './readings.ts'

type Database = DatabaseContents['databases'][number]

/** Says why there are no rows, why they are not those of the moment in view, or what is left out; '' if all is well. */
export function noticeOf(
  { name, system }: Source,
  { contents, error }: Reading,
  database: Database | undefined,
  moment: Moment,
  isRunning: boolean,
): string {
  if (moment.source.kind !== 'run') {
    const others = system === 'postgres' ? ' The Waiting and Slowest tabs still show its statements.' : ''
    return `This run is over, and its rows were not kept.${others}`
  }
  const why = isRunning ? error : 'The lab is not running.'
  if (contents === null) return why || `Waiting for ${name}\u2026`
  if (why !== '') return `${why} These are the last rows that were read.`
  return [
    moment.past && `These are the rows as they are now, not as they were at ${clockText(moment.now)}.`,
    contents.notice,
    database?.hasMoreTables && `Only the first ${database.tables.length} tables of ${database.name} are listed.`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** What stands in the place of rows while no table is selected; '' if nothing has been read. */
export function withoutRows(source: Source, { contents }: Reading, database: Database | undefined): string {
  if (database === undefined) {
    return source.system === 'sqlite' && contents !== null
      ? `${source.name} has no SQLite file. A database in memory, such as :memory:, cannot be shown.`
      : ''
  }
  const { name, tables, error } = database
  if (error !== undefined) return `Cannot open the database ${name}: ${error}.`
  return tables.length === 0 ? `The database ${name} has no tables yet.` : 'Choose a table to see its rows.'
}
