import type { Lesson, LessonCard } from '../../../contract/lesson.ts'
import type { Edition } from '../../../contract/edition.ts'
import { applyEdition } from '../../../course/editions/apply-edition.ts'
import type { ClassCard, ShownLesson } from '../../../contract/school-lessons.ts'
import type { Timers } from '../../shared/stores/ports.ts'
import { getCurrentClass, type ClassCourse, type SchoolClient } from '../../shared/stores/school/client.ts'

/** Null where a class has simply the course's lessons. */
type List = ClassCard[] | null

interface CoursePorts {
  timers: Timers
  /** The lists as the school last gave them, by class. `write` says whether the browser has kept them. */
  lists: { read(): Record<string, List>; write(lists: Record<string, List>): boolean }
}

/** After so many ms, the page opens with the list that it has kept. */
const PATIENCE = 2000

/** The pages that run somebody's work in a class: a replay, or a defence. */
const WORK = /^\/school\/(?:teach(?=\/[^/]+\/replay\/)|defence)\/([^/]+)\//

/** The class whose lessons the page shows at an address. */
function classAt({ store }: SchoolClient, address: string): string | undefined {
  const state = store.getState()
  const named = WORK.exec(address)?.[1]
  return state.account?.classes.find(({ id }) => id === named)?.id ?? getCurrentClass(state)?.id
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other)

/** [SC103] Lays the lessons of the present class over those of the site. They stay the same until the page restarts. */
export async function openClassCourse(
  school: SchoolClient,
  ofSite: readonly LessonCard[],
  address: string,
  { timers, lists }: CoursePorts,
): Promise<ClassCourse> {
  async function fetchList(id: string | undefined): Promise<{ list: List; isKept: boolean }> {
    if (id === undefined) return { list: null, isKept: true }
    const list = await school.request<List>('GET', `/api/classes/${id}/cards`)
    return { list, isKept: isSame(lists.read()[id] ?? null, list) || lists.write({ ...lists.read(), [id]: list }) }
  }
  const classId = classAt(school, address)
  const list = await new Promise<List>((resolve) => {
    const useKept = () => resolve(lists.read()[classId ?? ''] ?? null)
    const cancel = timers.after(PATIENCE, useKept)
    void fetchList(classId)
      .then((fetched) => resolve(fetched.list), useKept)
      .finally(cancel)
  })
  const entryOf = (id: string): ClassCard | undefined => list?.find((one) => one.id === id)
  const pathOf = (id: string): string => `/api/classes/${classId}/lessons/${id}`
  const cardOf = ({ id, order, card = ofSite.find((one) => one.id === id) }: ClassCard): LessonCard[] =>
    card ? [{ ...card, order }] : []
  return {
    ofSite,
    cards: list?.flatMap(cardOf) ?? ofSite,
    lessonOf: (id) => (entryOf(id)?.card ? school.request<ShownLesson>('GET', pathOf(id)) : undefined),
    isOwn: (id) => entryOf(id)?.card !== undefined,
    worldOf: (id) => (entryOf(id)?.card ? (entryOf(id)!.worldOf ?? '') : id),
    earlierEditionsOf: (lesson: Lesson) =>
      entryOf(lesson.id) &&
      school.request<Edition[]>('GET', `${pathOf(lesson.id)}/earlier`).then(
        (editions) => editions.map((edition) => applyEdition(lesson, edition)),
        () => [],
      ),
    async changes(at, lesson) {
      const id = classAt(school, at)
      const { list: next, isKept } = await fetchList(id)
      const editionIn = (some: List, ofClass: string | undefined) => {
        const one = some ? some.find((card) => card.id === lesson) : ofSite.find((card) => card.id === lesson)
        return one && ('card' in one ? `${ofClass} ${one.edition}` : 'the course’s')
      }
      const isChanged =
        lesson === undefined
          ? !isSame(next, list) || (next !== null && id !== classId)
          : editionIn(next, id) !== editionIn(list, classId)
      return { isChanged, isKept }
    },
  }
}
