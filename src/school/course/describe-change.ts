import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import { plural } from '../../lib/plural.ts'
import type { Db } from '../database/tables.ts'
import type { SyllabusEntry } from './syllabus-entry.ts'

/** How much the school has stored for a lesson. `running`: sittings that have not ended. */
export type Usage = Record<'submissions' | 'decisions' | 'drafts' | 'running', number>

/** In the whole school, or in one class. */
export async function countLessonUsage(db: Db, classId?: string): Promise<Map<string, Usage>> {
  const isInClass = classId === undefined ? sql<boolean>`true` : sql<boolean>`class_id = ${classId}`
  const isOfMember =
    classId === undefined ? isInClass : sql<boolean>`user_id in (select user_id from members where ${isInClass})`
  const sources = {
    submissions: db.selectFrom('submissions').select('lesson').where(isInClass),
    decisions: db.selectFrom('decisions').select('lesson').where(isInClass),
    drafts: db.selectFrom('saved_work').select('lesson').where('kind', '=', 'drafts').where(isOfMember),
    running: db.selectFrom('sittings').select('lesson').where('ending', 'is', null).where(isInClass),
  }
  const usage = new Map<string, Usage>()
  for (const what of Object.keys(sources) as (keyof Usage)[]) {
    const counts = await db
      .selectFrom(sources[what].as('one'))
      .select(({ fn }) => ['lesson', fn.countAll().as('count')])
      .groupBy('lesson')
      .execute()
    for (const { lesson, count } of counts)
      usage.set(lesson, { ...UNUSED, ...usage.get(lesson), [what]: Number(count) })
  }
  return usage
}

export const UNUSED: Usage = { submissions: 0, decisions: 0, drafts: 0, running: 0 }

const ifAny = (count: number, what: string, outcome: string): string[] =>
  count === 0 ? [] : [`${outcome} (${plural(count, what)}).`]

/** [SC130] One digest covers the checks and the files that count, so a change of the files hides one of the checks. */
function describeChecks(old: SyllabusEntry, next: SyllabusEntry): string[] {
  const name = (words: string, these: string[] = [], without: string[] = []): string[] => {
    const files = these.filter((one) => !without.includes(one))
    return files.length > 0 ? [`${words} ${files.join(', ')}.`] : []
  }
  const changes = [
    ...name('Learners’ edits now count in', next.editable, old.editable),
    ...name('Learners’ edits no longer count in', old.editable, [...(next.editable ?? []), ...(next.locked ?? [])]),
    ...name('The lesson now locks', next.locked, old.locked),
  ]
  return changes.length === 0 ? ['The checks have changed.'] : ['The grading has changed.', ...changes]
}

const DEFAULTS = {
  tasks: 'Unless an instructor has chosen otherwise, it has one attempt, and new results are held back.',
  checks: 'Unless an instructor has chosen otherwise, new results are held back until its deadline, if it has one.',
}

/** [SC8] Says what has changed in a lesson, and what that does to the work that the school has. */
export function describeChange(old: SyllabusEntry, next: SyllabusEntry, usage: Usage): string[] {
  const { submissions, drafts, running } = usage
  const differs = (key: keyof SyllabusEntry): boolean => !isDeepStrictEqual(old[key], next[key])
  const sittings = ifAny(running, 'sitting', 'Running sittings continue with their original edition')
  if (next.isRetired)
    return old.isRetired
      ? []
      : [
          'The lesson was removed. Its grades stay in the gradebook, and nothing more can be handed in.',
          ...ifAny(drafts, 'draft', 'Learners cannot open their work until the lesson is restored'),
          ...sittings,
        ]
  return [
    ...(differs('id') ? [`The lesson was renamed from ${old.id}. Its grades, rules and drafts move with it.`] : []),
    ...(old.isRetired && !differs('id') ? ['The lesson is back in the course.'] : []),
    ...(differs('checks')
      ? [
          ...describeChecks(old, next),
          ...ifAny(submissions, 'submission', 'Results do not change until an instructor regrades'),
        ]
      : []),
    ...(differs('pointsMax')
      ? [`The maximum goes from ${old.pointsMax} to ${next.pointsMax} points, and every grade is scaled to match.`]
      : []),
    ...(differs('starter') && drafts > 0
      ? [
          'The starter code has changed.',
          ...ifAny(drafts, 'draft', 'Learners keep their edits, and conflicting edits go into a separate file'),
        ]
      : []),
    ...(differs('policy') ? ['Its rules in grading.yaml have changed.'] : []),
    ...(differs('scheme') ? ['Its scheme in grading.yaml has changed.'] : []),
    ...(differs('secret') && next.secret ? [DEFAULTS[next.secret]] : []),
    ...(differs('named') ? ['Its extensions, overrides or seeds in grading.yaml have changed.'] : []),
    ...(differs('digest') && running > 0 && !differs('checks')
      ? ['Its files or Faultline’s version have changed.']
      : []),
    ...(differs('digest') ? sittings : []),
  ]
}

/** Returns a new lesson that is probably this one under another name. */
export const guessRenamedLesson = (old: SyllabusEntry, added: readonly SyllabusEntry[]): SyllabusEntry | undefined =>
  added.find(({ title }) => title === old.title) ?? added.find(({ checks }) => checks === old.checks)
