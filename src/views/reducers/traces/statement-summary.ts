import { withoutValues } from '../database.ts'
import type { Span, Statement } from './model.ts'

const TABLE = /\b(?:from|into|update|table)\s+(?:only\s+|if\s+(?:not\s+)?exists\s+)?([\w."]+)/i

/** A short name, as OpenTelemetry's `db.query.summary`: SELECT order_lines, or GET product:7. */
export function summariseStatement(system: Statement['system'], text: string): string {
  if (system === 'redis') return text || 'command'
  const sql = withoutValues(text)
  const verb = /^(?:PREPARE )?[a-z]+/i.exec(sql)?.[0].toUpperCase() ?? (text === '' ? 'statement' : 'ping')
  const table = TABLE.exec(sql)?.[1]?.replaceAll('"', '')
  return table === undefined ? verb : `${verb} ${table}`
}

/** What statements have in common that differ only in their values, or in the numbers in their keys. */
export function fingerprintStatement({ to, statement }: Span): string {
  const text = statement!.text ?? ''
  return `${to} ${statement!.system === 'redis' ? text.replace(/[^\s:]*\d[^\s:]*/g, '?') : withoutValues(text)}`
}
