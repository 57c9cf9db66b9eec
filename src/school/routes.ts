import { ACCOUNT_ROUTES } from './accounts/routes.ts'
import { UNDO_ROUTE } from './actions/undo.ts'
import { BADGE_ROUTES } from './badges/routes.ts'
import { CLASS_ROUTES } from './classes/routes.ts'
import { DEFENCE_ROUTES } from './defences/routes.ts'
import { EXAM_ROUTES } from './exams/routes.ts'
import { GROUP_ROUTES } from './groups/routes.ts'
import type { Route } from './http/route.ts'
import { LEARNER_ROUTES } from './learner/routes.ts'
import { LESSON_ROUTES } from './lessons/routes.ts'
import { LTI_ROUTES } from './lti/routes.ts'
import { MARKING_ROUTES } from './marking/routes.ts'
import { HEALTH_ROUTES } from './ops/routes.ts'
import { MOVE_ROUTE } from './sections/move.ts'
import { SUBMISSION_ROUTES } from './submissions/routes.ts'
import { TEACHING_ROUTES } from './teaching/routes.ts'
import { REGRADE_ROUTES } from './regrades/routes.ts'

/** [SC2] Everything that a school answers, apart from the files of its site. */
export const ROUTES: readonly Route[] = [
  ...HEALTH_ROUTES,
  ...ACCOUNT_ROUTES,
  ...CLASS_ROUTES,
  ...SUBMISSION_ROUTES,
  ...LEARNER_ROUTES,
  ...TEACHING_ROUTES,
  UNDO_ROUTE,
  ...MARKING_ROUTES,
  ...GROUP_ROUTES,
  MOVE_ROUTE,
  ...REGRADE_ROUTES,
  ...LESSON_ROUTES,
  ...EXAM_ROUTES,
  ...DEFENCE_ROUTES,
  ...BADGE_ROUTES,
  ...LTI_ROUTES,
]
