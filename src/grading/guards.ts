import { isGuard } from '../contract/guards.ts'
import type { Lesson } from '../contract/lesson.ts'
import { WITHHELD_CHECKS } from '../contract/withheld.ts'

/** The files that pytest collects. Others are helpers. */
const HAS_CHECKS = /\/(test_[^/]*|[^/]*_test)\.py$/

const isWithheld = (id: string): boolean => id.startsWith(WITHHELD_CHECKS)

/** [G23] A lesson lists only its own guards. Those among its withheld checks are found by running the starter. */
export const hasUnlistedGuards = ({ guards, checks }: Lesson): boolean =>
  guards !== undefined && Object.keys(checks).some((file) => isWithheld(file) && HAS_CHECKS.test(file))

/** Returns the ids of the guards among these checks. `passed`: the withheld checks that the starter passes. */
export const listGuardIds = (checks: readonly { id: string }[], { guards = [] }: Lesson, passed: string[]): string[] =>
  checks.map(({ id }) => id).filter((id) => (isWithheld(id) ? passed.includes(id) : isGuard(id, guards)))
