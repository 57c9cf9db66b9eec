import { ofKind } from './observations.ts'
import {
  createFinding,
  belongsToCall,
  requestText,
  getCallStatus,
  type CauseFinding,
  type FailureContext,
} from './failure-context.ts'
import { placeText, type Line } from './learner-sources.ts'

const WRITES = /^(INSERT|UPDATE|DELETE|REPLACE)\b/i

/** [G44] A request has succeeded although what it wrote to a database was never committed. */
export function diagnoseMissingCommit(scene: FailureContext): CauseFinding | undefined {
  return inSession(scene) ?? inSqlite(scene) ?? inPostgres(scene)
}

const isSuccess = (status: number): boolean => status >= 200 && status < 300

const uncommitted = ({ sources, isDisturbed }: FailureContext, what: string, line: Line): CauseFinding => ({
  ...createFinding(`The ${what} at ${placeText(line)} was never committed, so the database does not have it.`, [line]),
  ...(sources.isNew(line) && !isDisturbed && { mistake: `commit ${placeText(line)}` }),
})

function inSqlite(scene: FailureContext): CauseFinding | undefined {
  const statements = ofKind(scene.observations, 'statement')
  for (const [i, write] of statements.entries()) {
    if (!WRITES.test(write.verb)) continue
    const isSame = (one: typeof write): boolean => one.process === write.process && one.connection === write.connection
    const isBoundary = (one: typeof write): boolean => isSame(one) && /^(BEGIN|COMMIT|END|ROLLBACK)/.test(one.verb)
    const before = statements.slice(0, i).findLast(isBoundary)?.verb
    // Another BEGIN is that of a later connection at the same address.
    const after = statements.slice(i).find(isBoundary)?.verb ?? 'BEGIN'
    const call = scene.calls.find((one) => belongsToCall(one, write))
    const line = scene.sources.at(write)
    if (before === 'BEGIN' && after === 'BEGIN' && line && call && isSuccess(getCallStatus(call)))
      return uncommitted(scene, write.verb, line)
  }
  return undefined
}

function inSession(scene: FailureContext): CauseFinding | undefined {
  const all = ofKind(scene.observations, 'change', 'commit', 'raise')
  for (const [i, change] of all.entries()) {
    if (change.kind !== 'change') continue
    const isSettled = all.some(
      (one, at) =>
        one.process === change.process && (at > i ? one.kind !== 'change' : one.kind === 'commit' && one.isAhead),
    )
    const call = scene.calls.find((one) => belongsToCall(one, change))
    const line = scene.sources.at(change)
    if (!isSettled && line && (call ? isSuccess(getCallStatus(call)) : !scene.isDisturbed))
      return uncommitted(scene, 'change', line)
  }
  return undefined
}

function inPostgres(scene: FailureContext): CauseFinding | undefined {
  const statements = scene.events('db.statement')
  if (scene.isDisturbed || statements.length === 0) return undefined
  for (const call of scene.calls) {
    const { request, outcome } = call
    if (!isSuccess(getCallStatus(call))) continue
    const own = statements.filter(({ seq, client }) => seq > request.seq && seq < outcome!.seq && client === request.to)
    const write = own.find(({ text, rows }) => WRITES.test(text.trim()) && rows !== 0)
    if (!write || own.some(({ text, error }) => error || /^\s*COMMIT/i.test(text))) continue
    const boundaries = statements.filter(
      ({ session, text }) => session === write.session && /^\s*(BEGIN|START|COMMIT|END|ROLLBACK)/i.test(text),
    )
    const begin = boundaries.findLast(({ seq }) => seq < write.seq)?.text ?? ''
    const end = boundaries.find(({ seq }) => seq > write.seq)?.text ?? ''
    if (/^\s*(BEGIN|START)/i.test(begin) && /^\s*ROLLBACK/i.test(end))
      return createFinding(
        `${requestText(call)} got ${getCallStatus(call)}, but its ${WRITES.exec(write.text.trim())![0].toUpperCase()} was never committed: the transaction was rolled back.`,
        [],
      )
  }
  return undefined
}
