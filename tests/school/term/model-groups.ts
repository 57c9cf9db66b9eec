import { schemeOf, type HandIn } from './model.ts'
import type { Section, Student } from './section.ts'

/** Whose a hand-in is, as the manual describes it. It shares no code with the school. */

/** The group for which a hand-in counts. A personal copy counts for none. */
function groupOf({ students, lessons }: Section, { lesson, owner, leftTo, isCopy }: HandIn): string | null {
  if (isCopy || !schemeOf(lessons.find(({ key }) => key === lesson)!).isGroupWork) return null
  return leftTo ?? students.find(({ name }) => name === owner)?.group ?? null
}

const holds = (section: Section, { name, group }: Student, one: HandIn): boolean =>
  one.owner === name || (group !== null && groupOf(section, one) === group)

/** By lesson, in the order of arrival. */
export function workOf(section: Section, student: Student): Record<string, HandIn[]> {
  const held = section.handIns.filter((one) => holds(section, student, one)).sort((a, b) => a.at - b.at)
  return Object.groupBy(held, ({ lesson }) => lesson) as Record<string, HandIn[]>
}

/** What they have sent stays with their group, and they take a personal copy of all that it has handed in. */
export function leaveGroup(section: Section, student: Student): void {
  const { name, group } = student
  const ofGroup = section.handIns.filter((one) => group !== null && groupOf(section, one) === group)
  const hasPartners = section.students.some((other) => other !== student && other.group === group)
  for (const one of ofGroup) {
    const own = { owner: name, leftTo: null, isCopy: true }
    if (!hasPartners) Object.assign(one, own)
    else {
      // Whoever has left before, and returned, still has the copy of that time.
      section.handIns = section.handIns.filter(({ owner, at, isCopy }) => !(isCopy && owner === name && at === one.at))
      section.handIns.push({ ...one, ...own })
      if (one.owner === name) Object.assign(one, { owner: null, leftTo: group })
    }
  }
  student.group = null
}

/** A group that only gets a new name keeps the work of its former members. */
export function changeGroupOf(section: Section, student: Student, group: string | null): void {
  const isAlone = !section.students.some(
    (one) => one !== student && one.group && [student.group, group].includes(one.group),
  )
  if (isAlone && group !== null && student.group !== null)
    for (const one of section.handIns) if (one.leftTo && groupOf(section, one) === student.group) one.leftTo = group
  student.group = group
}
