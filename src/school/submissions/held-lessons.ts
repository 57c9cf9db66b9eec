import { loadClassRules } from '../grades/class-policies.ts'
import { wasShown } from '../grades/default-rules.ts'
import { isHeld } from '../grades/release.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import type { School } from '../school.ts'

/** With `at`, it asks only about the hand-in that arrived then. */
export type HeldLookup = (classId: string, lesson: string, at?: Date) => Promise<boolean>

/** [SC111] Returns a function that says whether a user's results are held back. It is for a single request. */
export function createHeldLookup(school: School, user: string): HeldLookup {
  const known = new Map<string, ReturnType<typeof loadRulesIfHeld>>()
  async function loadRulesIfHeld(classId: string, lesson: string) {
    const own = await schoolOfClass(school, classId)
    if (!own.syllabus.has(lesson)) return null
    const { standing } = await loadExplainedStanding(own, classId, user, lesson)
    return isHeld(standing, school.now()) ? (await loadClassRules(school.db, classId))(own.syllabus.get(lesson)!) : null
  }
  return async (classId, lesson, at) => {
    const key = `${classId} ${lesson}`
    const rules = await (known.get(key) ?? known.set(key, loadRulesIfHeld(classId, lesson)).get(key)!)
    return rules !== null && !(at && wasShown(rules, at.getTime()))
  }
}
