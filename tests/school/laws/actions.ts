import { randomUUID } from 'node:crypto'
import type { MarkChoice, MarkingList, Rubric, WorkToMark } from '../../../src/contract/school-marking.ts'
import type { Decision, LearnerInLesson, Regrade } from '../../../src/contract/school-teach.ts'
import { roundPoints } from '../../../src/grading/best-attempt.ts'
import { QUALITY } from '../term/course.ts'
import { eveningOfDay, idOf } from './campus.ts'
import { gradeNewWork } from './events.ts'
import { Refusal, type Method, type Play } from './play.ts'
import { findMarker, type Fact } from './secrets.ts'
import { HOMEWORK, type Action, type Actions, type Key, type Who } from './steps.ts'

/** Turns each step of an instructor into the request that their page would send. */

export interface Request {
  method: Method
  address: string
  body: object
  /** It only adds points. */
  isRaise?: boolean
  fact?: Fact
  /** Keeps the play's own notes up to date. */
  onTaken?(): void
  onUndone?(): void
}

const dateOf = (day: number | null): number | null => (day === null ? null : eveningOfDay(day))
const memberOf = (play: Play, who: Who): string => `${play.pathOf(who)}/members/${play.learners[who].id}`
const put = (address: string, body: object): Request => ({ method: 'PUT', address, body })

/** `change` gets the present decision and grade. */
async function decide(
  play: Play,
  { who, lesson }: Action,
  change: (present: LearnerInLesson) => Partial<Decision> & { countsEarlierWork?: boolean },
): Promise<Request & { present: LearnerInLesson }> {
  const address = `${memberOf(play, who)}/lessons/${idOf(lesson)}`
  const present = await play.read<LearnerInLesson>('instructor', address)
  return { ...put(address, { ...present.decision, ...change(present), follows: present.revision }), present }
}

async function changeRubric(
  play: Play,
  path: string,
  lesson: Key,
  change: (present: Rubric | null) => Rubric | null,
): Promise<Request> {
  const { rubric, revision } = await play.read<MarkingList>('instructor', `${path}/marking/${idOf(lesson)}`)
  return put(`${path}/rubrics/${idOf(lesson)}`, { rubric: change(rubric), follows: revision })
}

const ITEMS = [
  { text: 'Clear names', points: 3 },
  { text: 'Good tests', points: 2 },
  { text: 'Too long', points: -1.5 },
]
/** The page gives each item that is typed a random id. */
const typeIn = (items: typeof ITEMS): Rubric['items'] => items.map((item) => ({ ...item, id: randomUUID() }))

/** The other section has the first one's rules, but its rubrics are typed in anew. */
async function openOtherSection(play: Play): Promise<void> {
  const from = play.sections[0]!
  const copy = { name: 'Section B', days: 0 }
  const { id } = await play.send<{ id: string }>('instructor', 'POST', `/api/classes/${from}/copies`, copy)
  await play.addSection(id)
  play.secrets.facts.push({ kind: 'copy', from, to: id })
  for (const lesson of HOMEWORK) {
    const retype = (rubric: Rubric | null) => rubric && { ...rubric, items: typeIn(rubric.items) }
    const { address, body } = await changeRubric(play, `/api/classes/${id}`, lesson, retype)
    if ((body as { rubric: unknown }).rubric) await play.send('instructor', 'PUT', address, body)
  }
}

/** `choose` gets the ids of the rubric's items, and the mark that the work has. */
async function mark(
  play: Play,
  { who, lesson }: Action,
  choose: (items: string[], present: MarkChoice | null) => MarkChoice,
): Promise<Request> {
  const address = `${memberOf(play, who)}/marks/${idOf(lesson)}`
  const { submission, files, mark: present, revision } = await play.read<WorkToMark>('instructor', address)
  const marker = findMarker(files.find(({ path }) => path === QUALITY)!.text!)
  play.secrets.expectOnlyTheirs(who, marker, 'the work that is marked as theirs')
  const { rubric } = await play.read<MarkingList>('instructor', `${play.pathOf(who)}/marking/${idOf(lesson)}`)
  const { items, adjustment } = choose(
    rubric?.items.map(({ id }) => id) ?? [],
    present?.submission === submission ? present : null,
  )
  const { step } = play
  const feedback = { text: `About ${marker}`, comments: [{ path: QUALITY, line: 1, text: 'Look at this.' }] }
  return {
    ...put(address, { submission, items, adjustment: rubric ? adjustment : 0, ...feedback, follows: revision }),
    onTaken: () => play.marked.set(step, marker),
    onUndone: () => play.marked.delete(step),
  }
}

async function regrade(play: Play, { who, lesson }: Action): Promise<Request> {
  const address = `${play.pathOf(who)}/regrades/${idOf(lesson)}`
  // One that was only previewed lacks what has been handed in since.
  await play.send('instructor', 'DELETE', address)
  await play.send('instructor', 'PUT', address)
  await play.campus.withoutStalls(
    () => true,
    () => gradeNewWork(play),
  )
  const { id } = await play.read<Regrade>('instructor', address)
  return { method: 'POST', address: `${address}/application`, body: { id } }
}

async function move(play: Play, { who }: Action): Promise<Request> {
  if (play.sections.length === 1) await openOtherSection(play)
  const [from, wasRemoved] = [play.homes[who], play.removed.has(who)]
  const to = play.sections.find((id) => id !== from)!
  return {
    ...put(`${memberOf(play, who)}/class`, { to }),
    fact: { kind: 'leaving', who, mayReturn: false },
    onTaken() {
      play.place(who, to, false)
      play.formerLearnersMoved += Number(wasRemoved)
    },
    onUndone() {
      play.place(who, from, wasRemoved)
      play.formerLearnersMoved -= Number(wasRemoved)
    },
  }
}

function regroup(play: Play, { who, groups: wanted, isForAll }: Action<'groups'>): Request {
  const section = play.homes[who]
  const here = play.members.filter((one) => play.homes[one] === section && one in wanted)
  const groups = Object.fromEntries(here.map((one) => [one, wanted[one]!]))
  const byId = Object.fromEntries(here.map((one) => [play.learners[one].id, wanted[one]!]))
  return {
    ...put(`${play.pathOf(who)}/groups`, { groups: byId, ...(isForAll && { lessons: HOMEWORK.map(idOf) }) }),
    fact: { kind: 'groups', section, groups, isForAll },
  }
}

const REQUESTS: { [Kind in keyof Actions]: (play: Play, step: Action<Kind>) => Request | Promise<Request> } = {
  rules(play, { who, lesson, due, opens, penalty: [late, penaltyPerDay], attempts }) {
    const policy = { due: dateOf(due), opens: dateOf(opens), late, penaltyPerDay, attempts }
    return put(`${play.pathOf(who)}/policies`, { changes: [{ lesson: idOf(lesson), policy }] })
  },
  scheme: (play, { who, lesson, change }) => ({
    ...put(`${play.pathOf(who)}/scheme`, { lessons: { [idOf(lesson)]: change } }),
    ...(change.isGroupWork !== undefined && {
      fact: { kind: 'group work', section: play.homes[who], lesson, isSo: change.isGroupWork },
    }),
  }),
  drop: (play, { who, count }) => put(`${play.pathOf(who)}/scheme`, { dropLowest: count }),
  extension: (play, step) => decide(play, step, () => ({ extension: dateOf(step.due) })),
  lateness: (play, step) => decide(play, step, () => ({ late: step.isLate })),
  excuse: (play, step) => decide(play, step, () => ({ excused: step.excused })),
  'extra attempt': (play, step) =>
    decide(play, step, ({ decision }) => ({
      extraAttempts: decision.extraAttempts + 1,
      countsEarlierWork: step.countsEarlierWork,
    })),
  override: (play, step) =>
    decide(play, step, ({ standing }) => ({ points: step.share && step.share * standing.pointsMax })),
  'raise grade': async (play, step) => ({
    ...(await decide(play, step, ({ standing: { points, bonus, pointsMax, doubt }, decision }) => {
      // A grade in doubt has no points to start from, so the instructor judges the work afresh.
      play.marked.set(play.step, doubt)
      const present = decision.points ?? (points === null ? 0 : points - bonus)
      return { points: roundPoints(present + step.share * (pointsMax - present)) }
    })),
    isRaise: true,
  }),
  async bonus(play, step) {
    const { present, ...request } = await decide(play, step, () => ({ bonus: step.points }))
    return { ...request, isRaise: step.points >= present.decision.bonus }
  },
  accommodation: (play, { who, extraDays, excusedUntil }) =>
    put(`${memberOf(play, who)}/accommodation`, { extraDays, extraMinutes: 0, excusedUntil: dateOf(excusedUntil) }),
  rubric: (play, { who, lesson, pointsMax, startsFull }) =>
    changeRubric(play, play.pathOf(who), lesson, (present) =>
      pointsMax === null ? null : { pointsMax, startsFull, items: present?.items ?? typeIn(ITEMS) },
    ),
  'raise item': async (play, { who, lesson, item }) => ({
    ...(await changeRubric(play, play.pathOf(who), lesson, (present) => {
      if (present === null) throw new Refusal('there is no rubric')
      const items = present.items.map((one, i) => (i === item ? { ...one, points: one.points + 1 } : one))
      return { ...present, items }
    })),
    isRaise: true,
  }),
  mark: (play, step) =>
    mark(play, step, (ids) => ({ items: ids.filter((_, i) => step.items.includes(i)), adjustment: step.adjustment })),
  'raise mark': async (play, step) => ({
    ...(await mark(play, step, (_, present) => {
      if (present === null) throw new Refusal('there is no mark')
      return { items: present.items, adjustment: present.adjustment + 1 }
    })),
    isRaise: true,
  }),
  groups: regroup,
  move,
  remove: (play, { who }) => ({
    ...{ method: 'DELETE', address: memberOf(play, who), body: {} },
    fact: { kind: 'leaving', who, mayReturn: true },
    onTaken: () => play.place(who, play.homes[who], true),
    onUndone: () => play.place(who, play.homes[who], false),
  }),
  withdraw: (play, { who, lesson, countsFor }) => ({
    method: countsFor === null ? 'DELETE' : 'PUT',
    address: `${play.pathOf(who)}/lessons/${idOf(lesson)}/withdrawal`,
    body: countsFor === null ? {} : { countsFor },
  }),
  regrade,
  'hold certificate': (play, { who, holds }) =>
    put(play.pathOf(who), { name: 'A section', isOpen: false, holdsCertificate: holds }),
}

/** It may look things up, and prepare what changes no grade. */
export const prepare = async <Kind extends keyof Actions>(play: Play, step: Action<Kind>): Promise<Request> =>
  REQUESTS[step.kind](play, step)
