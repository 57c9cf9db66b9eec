import * as z from 'zod/mini'
import type { OwnFeedback, OwnMark } from '../../contract/school-marking.ts'
import type { Db } from '../database/tables.ts'
import { markOf } from '../grades/facts.ts'
import { isHeld } from '../grades/release.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { route } from '../http/route.ts'
import { ownStandings } from '../submissions/own-standing.ts'
import { requireSyllabusEntryParam } from '../teaching/path-params.ts'
import { MARKING_LIST_ROUTE } from './marking-list.ts'
import { findCommentedLine, loadMark, loadSubmittedFiles, MARK_ROUTES } from './marks.ts'
import { listQuestions, QUESTION_ROUTES } from './questions.ts'
import { loadRubric, RUBRIC_ROUTE } from './rubrics.ts'

const MAX_QUOTED = 500

async function loadOwnMark(db: Db, classId: string, lesson: string, revision: number): Promise<OwnMark> {
  const { items, adjustment, text, comments, submission } = await loadMark(db, revision)
  const { rubric } = await loadRubric(db, classId, lesson)
  const files = comments.length === 0 ? {} : await loadSubmittedFiles(db, submission)
  const all = (rubric?.items ?? []).map(({ id, ...item }) => ({ item, isTicked: items.includes(id) }))
  return {
    items: all.filter(({ isTicked }) => isTicked).map(({ item }) => item),
    missed: all.filter(({ isTicked, item }) => !isTicked && item.points > 0).map(({ item }) => item),
    adjustment: rubric ? adjustment : 0,
    text,
    comments: comments.map((comment) => ({
      ...comment,
      code: findCommentedLine(files, comment)!.trim().slice(0, MAX_QUOTED),
    })),
  }
}

/** Marking by hand, and what learners get of it. */
export const MARKING_ROUTES = [
  RUBRIC_ROUTE,
  MARKING_LIST_ROUTE,
  ...MARK_ROUTES,
  ...QUESTION_ROUTES,
  route({
    method: 'GET',
    path: '/api/classes/:class/feedback/:part/:name',
    access: 'member',
    async handle(call): Promise<OwnFeedback> {
      const [{ school, inClass, caller }, lesson] = [call, requireSyllabusEntryParam(call).id]
      const { standing, facts } = await loadExplainedStanding(school, inClass.id, caller.id, lesson)
      const mark = isHeld(standing, school.now()) ? null : markOf(facts, standing.best)
      return {
        mark: mark && (await loadOwnMark(school.db, inClass.id, lesson, mark.revision)),
        isOutdated: mark !== null && mark.submission !== standing.best,
        questions: await listQuestions(school.db, inClass.id, caller.id, lesson),
      }
    },
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/seen-news',
    access: 'member',
    worksWhenArchived: true,
    body: z.object({ news: z.array(z.string()) }),
    handle: async ({ school, inClass, caller, body }) =>
      void (await ownStandings(school, inClass.id, caller.id, body.news)),
  }),
]
