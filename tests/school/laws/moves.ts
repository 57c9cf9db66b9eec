import { expect } from 'vitest'
import type { OwnStanding } from '../../../src/contract/school-learner.ts'
import type { ClassScheme } from '../../../src/contract/school-scheme.ts'
import type { MarkingList } from '../../../src/contract/school-marking.ts'
import type { ClassPolicies } from '../../../src/contract/school-teach.ts'
import { idOf } from './campus.ts'
import { nameOf, type Play } from './play.ts'
import { HOMEWORK, type Action } from './steps.ts'
import type { Tally } from './tally.ts'

/** All that an instructor has set for a whole section, without the ids of its rubrics' items. */
async function readRules(play: Play, section: string): Promise<string> {
  const read = <T>(address: string) => play.read<T>('instructor', `/api/classes/${section}/${address}`)
  const rules: unknown[] = [await read<ClassPolicies>('policies'), await read<ClassScheme>('scheme')]
  for (const lesson of HOMEWORK) rules.push((await read<MarkingList>(`marking/${idOf(lesson)}`)).rubric)
  const others = ['id', 'revision', 'isOwn', 'held', 'unmarked', 'outdated']
  return JSON.stringify(rules, (key, value: unknown) => (others.includes(key) ? undefined : value))
}

async function haveSameRules(play: Play): Promise<boolean> {
  const [one, other] = [await readRules(play, play.sections[0]!), await readRules(play, play.sections[1]!)]
  // The scheme does not say for whom a withdrawn lesson counts, and a copy of its class never had the lesson.
  return one === other && !one.includes('"isRetired":true')
}

/** [SC164] Whoever leaves takes nobody's grade away, and keeps their own in a section with the same rules. */
export async function expectGradesKept(play: Play, { kind, who }: Action, act: () => Promise<void>, tally: Tally) {
  const before = await play.gradebook()
  await act()
  const after = await play.gradebook()
  for (const other of play.members.filter((one) => one !== who))
    expect(after[other], `[SC164] the grades of ${nameOf(other)}, who has stayed`).toEqual(before[other])
  const cells = Object.values(before[who]?.cells ?? {})
  const [hasCells, hasPoints] = [cells.length > 0, cells.some(({ points }) => points)]
  tally.add('others keep their grades', hasPoints)
  if (kind !== 'move' || !hasCells || !(await haveSameRules(play))) return
  expect(after[who], `[SC164] the grades of ${nameOf(who)}, who has moved`).toEqual(before[who])
  tally.add('move between equal sections', hasPoints)
  const standings = await play.read<OwnStanding[]>(who, `${play.pathOf(who)}/standings`)
  const hasMark = standings.some(({ marks }) => marks?.points)
  tally.add('move with a mark', hasMark)
}
