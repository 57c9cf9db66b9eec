import type { Lesson } from '../../contract/lesson.ts'
import type { NameReader } from './name-reader.ts'
import type { CourseSettings } from './schema.ts'

/** What course.yaml says about the core path. The sets have the ids of lessons. */
export interface CorePath {
  /** Those that are not on it. */
  further: ReadonlySet<string>
  /** The same before each change, the latest first. */
  furtherBefore: [day: string, further: ReadonlySet<string>][]
  testOut: ReadonlySet<string>
}

/** [D15] [D25] [D26] A mistake is reported, and its name is left out. */
export function resolveCorePath(settings: CourseSettings, { named, setOf, report }: NameReader): CorePath {
  const further = setOf(settings.further ?? [], 'further')
  const furtherBefore = Object.entries(settings.furtherBefore ?? {})
    .sort(([a], [b]) => b.localeCompare(a))
    .map(([day, names]): [string, Set<string>] => [day, setOf(names, 'furtherBefore', day)])
  const testOfPart = new Map<string, string>()
  for (const [i, name] of (settings.testOut ?? []).entries()) {
    const at = ['testOut', i]
    const [lesson, other] = named(name, at)
    if (lesson === undefined) continue
    if (other !== undefined) report(at, `${name} is a part, not a lesson`, 'Name the lesson that tests the whole part.')
    else if (further.has(lesson.id)) report(at, `${name} is further study`, 'Name a lesson of the core path.')
    else if (testOfPart.has(lesson.part.id))
      report(
        at,
        `${testOfPart.get(lesson.part.id)} already tests out of the part ${lesson.part.id}`,
        'Keep one of the two.',
      )
    else testOfPart.set(lesson.part.id, lesson.id)
  }
  return { further, furtherBefore, testOut: new Set(testOfPart.values()) }
}

/** What a lesson has to know about the core path. */
export function placeOnPath(
  { further, furtherBefore, testOut }: CorePath,
  { id, added = '' }: Lesson,
): Pick<Lesson, 'isFurther' | 'pathChanges' | 'testsOut'> {
  const pathChanges = furtherBefore
    .filter(([day, then], i) => day > added && then.has(id) !== (furtherBefore[i - 1]?.[1] ?? further).has(id))
    .map(([day]) => day)
  return {
    ...(further.has(id) && { isFurther: true }),
    ...(pathChanges.length > 0 && { pathChanges }),
    ...(testOut.has(id) && { testsOut: true }),
  }
}
