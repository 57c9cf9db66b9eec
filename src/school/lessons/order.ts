import type { Lesson } from '../../contract/lesson.ts'

type Part = Lesson['part']

interface Row {
  lesson: string
  part: string | null
  position: number | null
}

/**
 * [SC106] Returns the parts of a course with the ids of a class's lessons, in order. A lesson of the course stays in its
 * part, and follows the one that it follows in the course until it gets a position. `rows` may add others; if the part
 * of such a one has gone, it comes last.
 */
export function orderClassLessons(
  course: readonly Pick<Lesson, 'id' | 'part'>[],
  rows: readonly Row[],
): [Part, string[]][] {
  const parts = [...Map.groupBy(course, ({ part }) => part.id).values()]
  const partOf = ({ lesson, part }: Row): string | undefined =>
    (course.find(({ id }) => id === lesson) ?? course.find((one) => one.part.id === part))?.part.id
  const sorted = rows.toSorted((a, b) => (a.position ?? 1e9) - (b.position ?? 1e9))
  return parts.map((own): [Part, string[]] => {
    const { part } = own[0]!
    const placed = sorted.filter((row) => row.position !== null && row.part === part.id && partOf(row) === part.id)
    const ids = placed.map(({ lesson }) => lesson)
    for (const [i, { id }] of own.entries())
      if (!ids.includes(id)) ids.splice(i === 0 ? 0 : ids.indexOf(own[i - 1]!.id) + 1, 0, id)
    const stray = own === parts.at(-1) ? sorted.filter((row) => partOf(row) === undefined) : []
    return [part, [...ids, ...stray.map(({ lesson }) => lesson)]]
  })
}
