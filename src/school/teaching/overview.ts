import type { ClassOverview, Distribution, LessonSummary, Person } from '../../contract/school-teach.ts'
import { daysAfter } from '../../grading/lateness/deadline.ts'
import { loadDropLowest, sumStandings } from '../grades/totals.ts'
import { route } from '../http/route.ts'
import { listWorkElsewhere } from '../sections/work-elsewhere.ts'
import { listAttentionItems, MAX_NAMES_LISTED, type Tally } from './attention.ts'
import {
  listFailingWork,
  hasPassedOnly,
  loadLiveClass,
  groupCommonMistakes,
  listStuckLearners,
  type LiveClass,
} from './latest-work.ts'
import { median } from '../../lib/median.ts'

const BINS = 10

function distributionOf(shares: readonly number[]): Distribution {
  const sorted = Float64Array.from(shares).sort()
  const bins = Array<number>(BINS).fill(0)
  // 0.3 * 10 is a little less than 3 in floating point.
  for (const share of sorted) bins[Math.min(BINS - 1, Math.floor(share * BINS + 1e-9))]!++
  return { count: sorted.length, median: median(sorted), bins }
}

function tallyOf(live: LiveClass, column: number, now: number): Tally {
  const { lesson, title, isRetired, pointsMax, opens, due } = live.lessons[column]!.blank
  const counts = { full: 0, late: 0, excused: 0, missing: 0, waiting: 0, outdated: 0 }
  const [shares, passedOnly, doubts] = [[] as number[], [] as Person[], [] as Tally['doubts']]
  for (const row of live.rows) {
    const own = row.standings[column]!
    counts.waiting += Number(own.waiting > 0)
    counts.outdated += Number(own.isOutdated)
    if (own.isExcused) counts.excused++
    else if (own.doubt !== '') doubts.push({ learner: row.learner, doubt: own.doubt })
    else if (own.points !== null) {
      shares.push(pointsMax === 0 ? 1 : own.points / pointsMax)
      counts.full += Number(own.points >= pointsMax)
      counts.late += Number(own.isLate)
    } else if (own.waiting === 0) {
      counts.missing += Number(own.due !== null && daysAfter(own.due, now, null) > 0)
      if (hasPassedOnly(live, row, own)) passedOnly.push(row.learner)
    }
  }
  const about = { lesson, title, isRetired, pointsMax, opens, due }
  const summary: LessonSummary = { ...about, grades: distributionOf(shares), ...counts, passedOnly: passedOnly.length }
  return { summary, passedOnly, doubts }
}

/** [SC23] The class at a glance. */
export const OVERVIEW_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/overview',
  access: 'staff',
  async handle(call): Promise<ClassOverview> {
    const { school, inClass } = call
    const live = await loadLiveClass(school, inClass.id)
    const tallies = live.lessons.map((_, column) => tallyOf(live, column, school.now()))
    const dropLowest = await loadDropLowest(school, inClass.id)
    const totals = live.rows
      .map(({ standings }) => sumStandings(standings, dropLowest, school.now()))
      .filter(({ outOf }) => outOf > 0)
    const failing = listFailingWork(school, live)
    return {
      learners: live.rows.length,
      attention: [
        ...(await listWorkElsewhere(call, MAX_NAMES_LISTED)),
        ...(await listAttentionItems(school, inClass.id, live, tallies)),
      ],
      totals: distributionOf(totals.map(({ total, outOf }) => total / outOf)),
      lessons: tallies.map(({ summary }) => {
        const part = school.whole && school.course.lessons.get(summary.lesson)?.lesson.part
        return part ? { ...summary, part: { id: part.id, title: part.title } } : summary
      }),
      stuck: listStuckLearners(failing, MAX_NAMES_LISTED),
      stuckCount: failing.length,
      mistakes: groupCommonMistakes(failing).map((one) => ({
        ...one,
        count: one.learners.length,
        learners: one.learners.slice(0, MAX_NAMES_LISTED),
      })),
    }
  },
})
