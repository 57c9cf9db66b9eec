import type { EventOf } from '../../contract/events.ts'
import { reducer, type View } from './reducer.ts'

interface DatabaseWritesView extends View {
  /** For each process, the number of the latest event at which its tables may have changed. */
  latest: Map<string, number>
  /** The sessions that may have written something since their last COMMIT or ROLLBACK. */
  writers: Set<string>
}

/** Tells when the tables of a database are worth reading again. In doubt, a statement counts as a write. */
export const databaseWrites = reducer<DatabaseWritesView>(
  () => ({ version: 0, latest: new Map(), writers: new Set() }),
  ({ latest, writers }, event) => {
    const hasChanged =
      event.kind === 'process.ready' ||
      event.kind === 'process.exit' ||
      (event.kind === 'db.statement' && takeStatement(writers, event)) ||
      (event.kind === 'db.disconnect' && writers.delete(`${event.process} ${event.session}`))
    if (hasChanged) latest.set(event.process, event.seq)
  },
)

function takeStatement(writers: Set<string>, { process, session, text }: EventOf<'db.statement'>): boolean {
  const writer = `${process} ${session}`
  if (/^\s*(commit|end|rollback|abort)[\s;]*$/i.test(text)) return writers.delete(writer)
  if (onlyReads(text)) return false
  writers.add(writer)
  return true
}

const READING = /^\s*(select|show|set|reset|begin|start|savepoint|release|deallocate|listen|unlisten)\b/i
/** Words before a parenthesis that write nothing: keywords, and the most common built-in functions. */
const HARMLESS = new Set(
  `select from join on where and or not in any all exists as by over filter values
   count sum min max avg coalesce cast now lower upper version`.split(/\s+/),
)

/** A SELECT can write too: with INTO, through a function, or in a further statement after a semicolon. */
function onlyReads(sql: string): boolean {
  if (!/\w/.test(sql)) return true
  if (!READING.test(sql) || /;\s*\S|\binto\b|"\s*\(|\u2026$/i.test(sql)) return false
  return [...sql.matchAll(/\b(\w+)\s*\(/g)].every(([, word]) => HARMLESS.has(word!.toLowerCase()))
}
