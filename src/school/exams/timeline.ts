import type { WorldCommand } from '../../contract/commands.ts'
import { isSameContent, type FileContent } from '../../contract/files.ts'
import { kubectlLine } from '../../contract/kubectl.ts'
import type { Ending, TimelineEntry } from '../../contract/school-exams.ts'
import { actionText } from '../../course/sitting/action-text.ts'
import type { Plan } from '../../course/sitting/plan.ts'
import { getDeployedEdits } from '../../course/sitting/rules.ts'
import { plural } from '../../lib/plural.ts'
import type { Ns } from '../../lib/time.ts'
import type { Db } from '../database/tables.ts'
import type { Reopening, Sitting } from './tables.ts'

const ENDED: Record<Ending, string> = {
  'handed-in': 'Handed in.',
  expired: 'The time ran out, with no further activity received.',
  outdated: 'The sitting ended because the exam had changed.',
}

/** Unlike a result, a timeline has the commands that only look, and all that the candidate typed. */
function wordsOf(command: WorldCommand): Pick<TimelineEntry, 'text' | 'detail'> {
  const text = actionText(command).replace(/^You (.)/, (_all, first: string) => first.toUpperCase())
  switch (command.type) {
    case 'http':
      return { text: `Sent ${command.request.method} ${command.request.url}.`, detail: command.request.body }
    case 'query':
      return { text: `Sent a statement to ${command.process}.`, detail: command.sql }
    case 'kubectl':
      return { text: `Ran ${kubectlLine(command.args)}.` }
    case 'eval':
      return { text, detail: command.code }
    case 'publish':
      return { text, detail: JSON.stringify(command.message) }
    case 'arm':
      return { text, detail: JSON.stringify({ ...command.spec, ...command.scope }) }
    case 'cancel':
      return { text: `Cancelled a statement in ${command.process}.` }
    default:
      return { text: text || 'Connected to a service in the lab.' }
  }
}

/** Deployments and other actions, each with what it changed in the platform. */
async function actionsIn(db: Db, sitting: Sitting, plan: Plan | null, until: Ns): Promise<TimelineEntry[]> {
  const own = await db
    .selectFrom('sitting_actions')
    .select(['action', 'is_rolled_back'])
    .where('sitting_id', '=', sitting.id)
    .orderBy('number')
    .orderBy('received_at')
    .execute()
  const scripted = (plan?.script ?? []).filter(({ t, command }) => t <= until && 'files' in command)
  const all = [
    ...scripted.map((one) => ({ ...one, kind: 'colleague' as const })),
    ...own.map((row) => ({ ...row.action, kind: row.is_rolled_back ? ('rolled-back' as const) : ('action' as const) })),
  ]
  const files = new Map<string, FileContent | null>(Object.entries(plan?.platform ?? {}))
  return all
    .sort((a, b) => a.t - b.t)
    .map(({ t, command, kind }) => {
      const changes = Object.entries(getDeployedEdits(command))
        .map(([path, after]) => ({ path, before: files.get(path) ?? null, after }))
        .filter(({ before, after }) => !isSameContent(before, after))
      if (kind !== 'rolled-back') for (const { path, after } of changes) files.set(path, after)
      // One press of Deploy restarts each service with the same files, so only its first command changes any.
      const words = command.type === 'restart' && changes.length === 0 && { text: `Restarted ${command.process}.` }
      return { t, kind, ...(words || wordsOf(command)), changes }
    })
}

/** [SC76] All that has happened in a sitting up to a moment, in order. `plan` is null if its edition is lost. */
export async function buildSittingTimeline(
  db: Db,
  sitting: Sitting,
  { plan, reopenings, until }: { plan: Plan | null; reopenings: readonly Reopening[]; until: Ns },
): Promise<TimelineEntry[]> {
  const mails = (plan?.tasks ?? [])
    .filter(({ mailed }) => mailed <= until)
    .map(({ mailed: t, number, mail }): TimelineEntry => {
      return { t, kind: 'mail', text: `Task ${number}, from ${mail.from}: ${mail.subject}`, detail: mail.text }
    })
  const endings = reopenings
    .filter(({ continued_at }) => continued_at !== null)
    .map(({ reached: t, ending, minutes }): TimelineEntry => {
      return { t, kind: 'ending', text: `${ENDED[ending]} Reopened with ${plural(minutes, 'minute')} to go.` }
    })
  if (sitting.ending !== null) endings.push({ t: until, kind: 'ending', text: ENDED[sitting.ending] })
  return [...mails, ...(await actionsIn(db, sitting, plan, until)), ...endings].sort((a, b) => a.t - b.t)
}
