import { CHECK_RUN_ROUTE } from './check-runs.ts'
import { GRADEBOOK_ROUTE } from './gradebook.ts'
import { MEMBER_ROUTES } from './members.ts'
import { PROGRESS_ROUTE } from './progress.ts'
import { RULE_ROUTES } from './rules.ts'
import { REPLAY_ROUTE } from './learner-work.ts'

export const TEACHING_ROUTES = [
  ...MEMBER_ROUTES,
  ...RULE_ROUTES,
  CHECK_RUN_ROUTE,
  PROGRESS_ROUTE,
  REPLAY_ROUTE,
  GRADEBOOK_ROUTE,
]
