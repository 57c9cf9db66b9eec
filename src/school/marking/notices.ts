import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import type { OwnStanding } from '../../contract/school-learner.ts'
import { markOf, type Facts } from '../grades/facts.ts'
import type { School } from '../school.ts'
import { hashOf } from '../secrets.ts'
import type { SeenGrade } from './tables.ts'

type Member = { class_id: string; user_id: string }

const NOTHING: SeenGrade = { work: '', grade: '', words: '' }
const HELD = 'held'

function describe(own: OwnStanding, facts: Facts, answers: number, aliases: Record<number, number>): SeenGrade {
  const mark = markOf(facts, own.best)?.revision ?? 0
  const words = [own.comment, own.isHeld ? 0 : (aliases[mark] ?? mark), own.regrade?.at ?? 0, answers]
  return {
    work: (own.isHeld && own.submissions.length > 0) || own.doubt !== '' ? HELD : (own.best ?? ''),
    grade: own.isExcused ? 'excused' : own.points === null ? '' : `${own.points}/${own.pointsMax}`,
    words: words.some(Boolean) ? hashOf(JSON.stringify(words)) : '',
  }
}

/** The result of a learner's own hand-in is no news to them, unless it was held back or in doubt. */
const isNews = (now: SeenGrade, seen: SeenGrade): boolean =>
  (now.words !== seen.words && now.words !== '') ||
  (now.grade !== seen.grade && now.work !== HELD && [now.work, HELD].includes(seen.work))

/**
 * [SC119] Compares a member's grades with what they have seen, and marks those that are news. The others count as seen
 * from now on, and so do those whose `news` is in `acknowledged`.
 */
export async function withNews(
  { db, log }: School,
  member: Member,
  standings: readonly (readonly [OwnStanding, Facts])[],
  acknowledged: readonly string[],
): Promise<OwnStanding[]> {
  const stored = await db
    .selectFrom('seen_grades')
    .select(['lesson', 'seen', 'mark_aliases'])
    .where((is) => is.and(member))
    .execute()
  const questions = db
    .selectFrom('grade_questions')
    .select('lesson')
    .where((is) => is.and(member))
  const answered = await questions.where('answer', 'is not', null).execute()
  const changed: (Member & { lesson: string; seen: string })[] = []
  const marked = standings.map(([own, facts]) => {
    const row = stored.find(({ lesson }) => lesson === own.lesson)
    const [{ before, ...seen } = NOTHING, mark_aliases = {}] = [row?.seen, row?.mark_aliases]
    const now = describe(own, facts, answered.filter(({ lesson }) => lesson === own.lesson).length, mark_aliases)
    if (isDeepStrictEqual(now, seen)) return own
    const news = hashOf(JSON.stringify([own.lesson, now]))
    // [SC150] What was taken away without a word, and has come back as it was, is no news either.
    const isTold = isNews(now, seen) && !isDeepStrictEqual(now, before)
    if (isTold && !acknowledged.includes(news)) return { ...own, news }
    changed.push({ ...member, lesson: own.lesson, seen: JSON.stringify(isTold ? now : { ...now, before: seen }) })
    return own
  })
  if (changed.length > 0)
    await db
      .insertInto('seen_grades')
      .values(changed)
      .onConflict((known) => known.columns(['user_id', 'class_id', 'lesson']).doUpdateSet({ seen: sql`excluded.seen` }))
      .execute()
      // [SC65] On a full disk, grades can still be read. The next request tries again.
      .catch((err: unknown) => log.warn({ err }, 'what a learner has seen was not recorded'))
  return marked
}
