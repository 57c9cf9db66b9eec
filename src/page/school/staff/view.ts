import { useStore } from 'zustand/react'
import { createStore } from 'zustand/vanilla'
import type { MarkingList } from '../../../contract/school-marking.ts'
import type { SchemeChange } from '../../../contract/school-scheme.ts'
import { openTyped, type Typed } from '../stores/typed-marks.ts'
import type { Edits } from './date-edits.ts'

/** What somebody has chosen or typed on a class's page. It outlives the page, so following a link loses nothing. */
export interface View extends Typed {
  tab: string
  /** `columns`: a part's id, or '' for the lessons under way. `passedOnly`: the lesson that narrows the rows, or ''. */
  grades: { find: string; from: number; columns: string; passedOnly: string }
  people: 'everybody' | 'staff' | 'not-joined' | 'not-on-roster' | 'former' | 'deleted'
  history: { user: string; lesson: string }
  /** The changes to the term's table and to the scheme that are not saved. */
  edits: Edits
  scheme: SchemeChange
  /** `learner` is '' for the first who is not marked. */
  marking: { lesson: string; learner: string }
}

export const FIRST_VIEW: View = {
  tab: 'overview',
  grades: { find: '', from: 0, columns: '', passedOnly: '' },
  people: 'everybody',
  history: { user: '', lesson: '' },
  edits: {},
  scheme: {},
  marking: { lesson: '', learner: '' },
  drafts: {},
  answers: {},
}

export const isEdited = ({ dropLowest, lessons = {} }: SchemeChange): boolean =>
  dropLowest !== undefined || Object.keys(lessons).length > 0

const views = createStore<Record<string, View>>(() => ({}))

const askBeforeLeaving = (event: Event): void => event.preventDefault()

const storages = new Map<string, ReturnType<typeof openTyped>>()

/** [SC190] Brings back the marks and answers that were typed before a reload, and stores further ones. */
export function restoreTyped(accountId: string, classId: string): void {
  if (storages.has(classId)) return
  const storage = openTyped(accountId, classId)
  const typed = storage.read()
  const [lesson = '', learner = ''] = Object.keys(typed.drafts)[0]?.split(' ') ?? []
  setView(classId, { ...typed, marking: { lesson, learner } })
  storages.set(classId, storage)
}

export function setView(classId: string, change: Partial<View>): void {
  const before = views.getState()[classId] ?? FIRST_VIEW
  const now = { ...before, ...change }
  views.setState({ [classId]: now })
  storages.get(classId)?.write(before, now)
  const wouldBeLost =
    Object.values(views.getState()).some(({ edits, scheme }) => Object.keys(edits).length > 0 || isEdited(scheme)) ||
    [...storages.values()].some((storage) => !storage.isStored())
  if (wouldBeLost) addEventListener('beforeunload', askBeforeLeaving)
  else removeEventListener('beforeunload', askBeforeLeaving)
}

/** A group is listed under its first member, who may have changed since its mark was begun. */
export function draftKeyOf(
  drafts: Typed['drafts'],
  lesson: string,
  { learner, partners }: MarkingList['entries'][number],
): string {
  const keys = [learner, ...partners].map(({ id }) => `${lesson} ${id}`)
  return keys.find((key) => key in drafts) ?? keys[0]!
}

export function useView<Key extends keyof View>(classId: string, key: Key): [View[Key], (value: View[Key]) => void] {
  const value = useStore(views, (all) => (all[classId] ?? FIRST_VIEW)[key])
  return [value, (next) => setView(classId, { [key]: next })]
}
