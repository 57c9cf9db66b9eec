import { ALL_WORK_ROUTE } from '../download/route.ts'
import { ACCOMMODATION_ROUTE } from './accommodations.ts'
import { CHECK_RUN_ROUTE } from './check-runs.ts'
import { DECISION_ROUTES } from './decisions.ts'
import { GRADEBOOK_ROUTES } from './gradebook.ts'
import { HISTORY_ROUTE } from './history.ts'
import { REPLAY_ROUTE } from './learner-work.ts'
import { MEMBER_ROUTES } from './members.ts'
import { OVERVIEW_ROUTE } from './overview.ts'
import { POLICY_ROUTES } from './policies.ts'
import { PROGRESS_ROUTES } from './progress.ts'
import { ROSTER_ROUTES } from './roster.ts'
import { SCHEME_ROUTES } from './scheme.ts'
import { SIMILAR_ROUTE } from './similar.ts'
import { STEP_TIME_ROUTES } from './step-times.ts'

export const TEACHING_ROUTES = [
  ...MEMBER_ROUTES,
  ...ROSTER_ROUTES,
  ...POLICY_ROUTES,
  ...SCHEME_ROUTES,
  ...DECISION_ROUTES,
  ACCOMMODATION_ROUTE,
  ...PROGRESS_ROUTES,
  CHECK_RUN_ROUTE,
  ...STEP_TIME_ROUTES,
  OVERVIEW_ROUTE,
  HISTORY_ROUTE,
  REPLAY_ROUTE,
  SIMILAR_ROUTE,
  ...GRADEBOOK_ROUTES,
  ALL_WORK_ROUTE,
]
