import type { Lesson, LessonCard } from '../../shared/stores/contract.ts'
import { readOpenIncident } from '../../incidents/stores/kept-incident.ts'
import { hasUnfinishedDefence } from '../../practice/defence/stores/saved-defence.ts'
import { loadDraft } from '../../lab/stores/saving/autosave.ts'
import { isComplete, type ProgressStore } from '../../shared/stores/progress/progress.ts'
import type { Standing, UnfinishedPractice, UnfinishedSitting, WorkFinder } from '../../course/stores/unfinished.ts'
import type { LatestSitting } from '../../sittings/stores/open.ts'
import { awaitsResult, KeptSitting, TODAY } from '../../sittings/stores/saved-sitting.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'

interface Course {
  cards: readonly LessonCard[]
  progress: ProgressStore
  loadLesson(id: string): Promise<Lesson>
  latestSitting(lesson: Lesson, isDaily: boolean): Promise<LatestSitting | null>
}

export const createWorkFinder = (course: Course, ports: BasePorts): WorkFinder => ({
  findEditedLessons: () => findEditedLessons(course, ports),
  findPractice: () => findPractice(course, ports),
  findSittings: () => findSittings(course, ports),
})

/** The lesson of a drill or an exam is there to play with, so edits in it begin nothing. */
async function findEditedLessons({ cards, progress }: Course, ports: BasePorts): Promise<string[]> {
  const { byLesson } = progress.getState()
  const ids = cards.filter(({ id, isSitting }) => !isSitting && !isComplete(byLesson[id])).map(({ id }) => id)
  const loaded = await Promise.all(ids.map((id) => loadDraft(id, ports)))
  return ids.filter((_, i) => Object.keys(loaded[i]!.draft?.edits ?? {}).length > 0)
}

function findPractice({ cards }: Course, { activity, school }: BasePorts): UnfinishedPractice[] {
  // [IP6] A school has no page for an incident, even if a backup has brought one.
  const open = school ? undefined : readOpenIncident(activity)
  const incidents = cards.filter(({ id, hasIncidents }) => hasIncidents && id === open?.lessonId)
  const defences = cards.filter(({ id }) => hasUnfinishedDefence(activity, id))
  return [
    ...incidents.map(({ id }) => ({ kind: 'incident' as const, lessonId: id })),
    ...defences.map(({ id }) => ({ kind: 'defence' as const, lessonId: id })),
  ]
}

/** A school keeps its exams' clocks itself. */
async function findSittings(app: Course, ports: BasePorts): Promise<() => UnfinishedSitting[]> {
  const daily = app.cards.find((card) => card.daily)
  const places = [
    ...app.cards
      .filter(({ isSitting, isExam }) => isSitting && !(isExam && ports.school))
      .map(({ id }) => ({ lessonId: id, isDaily: false })),
    ...(daily ? [{ lessonId: daily.id, isDaily: true }] : []),
  ].filter(({ lessonId, isDaily }) => {
    const kept = new KeptSitting(ports.activity, isDaily ? TODAY : lessonId).read()
    return kept !== null && awaitsResult(kept.record)
  })
  const readers = await Promise.all(places.map(({ lessonId, isDaily }) => openReader(app, lessonId, isDaily)))
  return () =>
    places.flatMap((place, i) => {
      const standing = readers[i]!()
      return standing ? { ...place, ...standing } : []
    })
}

/** The time limit is in the lesson. A sitting is shown even if that cannot be downloaded. */
async function openReader(app: Course, lessonId: string, isDaily: boolean): Promise<() => Standing | null> {
  try {
    const latest = await app.latestSitting(await app.loadLesson(lessonId), isDaily)
    return () => latest?.standing() ?? null
  } catch {
    return () => ({ state: 'unknown' })
  }
}
