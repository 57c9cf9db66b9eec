/** What a released school's responses become in today's version. Each difference is in the changelog. */
import { expect } from 'vitest'
import { toDefenceId } from '../../../src/contract/school-defences.ts'
import type { HistoryEntry } from '../../../src/contract/school-teach.ts'
import type { LessonStanding } from '../../../src/contract/school.ts'
import type { Person, TestSchool } from '../../school/fixture.ts'
import { releasedJson } from './files.ts'

type Announced = (body: object) => object
type Reviver = Parameters<typeof JSON.parse>[1]

const revising =
  (...revivers: Reviver[]): Announced =>
  (body) =>
    revivers.reduce((so, revive) => JSON.parse(JSON.stringify(so), revive) as object, body)

const EXAM = '09-exam/01-words'

/** [SC174] Nobody had chosen a limit for the exam. */
const withOneAttempt: Reviver = (key, value: Record<string, unknown> | null) => {
  if (key === EXAM && value?.['attempts'] === null) return { ...value, attempts: 1 }
  return value?.['lesson'] === EXAM && value['attemptsAllowed'] === null ? { ...value, attemptsAllowed: 1 } : value
}

/** Release 1.0 showed a learner the title and the message of this withheld check. */
const withSecretHidden: Reviver = (_, value) =>
  value?.title === 'Secret path' && 'outcome' in value ? { ...value, title: 'A hidden check', message: '' } : value

const { exam, defence } = releasedJson<Record<'exam' | 'defence', { lesson: string }>>('1.1/school/expected.json')

/** [SC174] Nobody had chosen when these are released, so whoever has no result yet now waits for it. */
const withHeldDefaults: Reviver = (key, value: Partial<LessonStanding> | null) => {
  const held = [exam.lesson, toDefenceId(defence.lesson)]
  // [SC176] It now has no effect without a roster, and is on by default.
  if (key === 'isRosterOnly') return true
  if (held.includes(key) && String(value) === 'not-done') return 'held'
  return value?.release && !value.best && held.includes(value.lesson!) ? { ...value, release: 'on-request' } : value
}

/** The one total that the upgrade announces. */
const withNewTotal: Reviver = (_, value) =>
  value?.outOf === 0 && value.lessons
    ? { ...value, outOf: 48, lessons: { ...value.lessons, [defence.lesson]: 'counted' } }
    : value

const [COPY, ORIGINAL] = ['d590c4dd-7ebe-49e6-a40a-e74618d7492c', '259ebf71-cbea-4213-aa39-d5e5c627b35f']

/** [SC155] Learner Two's copy of the group's work has given way to the original. Their news is a digest of that id. */
const withSharedHandIn: Reviver = (_, value) =>
  value?.best === COPY ? { ...value, best: ORIGINAL, news: expect.any(String) } : value

export const since01 = revising(withOneAttempt)
export const since10 = revising(withOneAttempt, withSecretHidden)
export const since11 = revising(withHeldDefaults, withNewTotal, withSharedHandIn)

interface Recorded {
  people: Record<string, Person>
  responses: { who: string; address: string; body: object }[]
  stoppedAt: number
}

/** An upgrade may add its changes to a history. The address that gave an edition's preview is now that of choosing it. */
export async function expectSameResponses(test: TestSchool, recorded: Recorded, announced: Announced): Promise<void> {
  const { people, responses, stoppedAt } = recorded
  const isOfUpgrade = ({ kind, at }: HistoryEntry) => ['course', 'correction'].includes(kind) && (at ?? 0) > stoppedAt
  for (const { who, address, body } of responses.filter((one) => !one.address.endsWith('/change'))) {
    const now = await test.json(people[who]!, 'GET', address)
    const kept = address.endsWith('/history') ? (now as HistoryEntry[]).filter((one) => !isOfUpgrade(one)) : now
    expect(kept, `${who}: ${address}`).toMatchObject(announced(body))
  }
}
