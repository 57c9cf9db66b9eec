import { expect } from 'vitest'
import { idOf } from './campus.ts'
import { expectGradesNoWorse, expectPassesKept, readPasses } from './no-worse.ts'
import { nameOf, type Play, type Row } from './play.ts'
import { isAction, type Step, type Term } from './steps.ts'
import type { Tally } from './tally.ts'

/** A term's twin has the same steps in another order, without previews or anything that was undone, and with worse work. */

type Numbered = readonly [place: number, step: Step]

/** What a step changes, and what else decides what it does. `*` stands for anything. */
function footprintOf(step: Step): { changes: string[]; needs: string[] } {
  const { who, lesson } = step
  const [work, decision] = [`work ${lesson}`, `decision ${lesson} ${who}`]
  const counting = [work, `rules ${lesson}`, `decision ${lesson} *`, `rubric ${lesson}`, 'groups', 'accommodation *']
  switch (step.kind) {
    case 'hand in':
      return { changes: [work], needs: [`opening ${lesson}`] }
    case 'sit exam':
      return { changes: [work], needs: [`opening ${lesson}`, `rules ${lesson}`, decision] }
    case 'rules':
      return { changes: [`rules ${lesson}`, `opening ${lesson}`], needs: [] }
    case 'withdraw':
      return { changes: [`opening ${lesson}`], needs: [] }
    case 'scheme':
      // A lesson's scheme is one thing, so its changes are undone latest first (SC147).
      return { changes: [`scheme ${lesson}`, ...('isGroupWork' in step.change ? ['groups'] : [])], needs: [] }
    case 'groups':
      // The lessons that the school proposes depend on their hand-ins and deadlines.
      return { changes: ['groups'], needs: step.isForAll ? [] : ['work *', 'rules *', 'decision *', 'accommodation *'] }
    case 'extension':
    case 'lateness':
    case 'excuse':
    case 'bonus':
      return { changes: [decision], needs: [] }
    case 'override':
      return { changes: [decision], needs: [`rubric ${lesson}`] }
    case 'extra attempt':
      return { changes: [decision], needs: [work] }
    case 'rubric':
    case 'raise item':
      return { changes: [`rubric ${lesson}`], needs: [] }
    case 'raise grade':
      return { changes: [decision], needs: counting }
    case 'mark':
    case 'raise mark':
      return { changes: [work], needs: counting }
    case 'regrade':
      return { changes: [work], needs: [`opening ${lesson}`] }
    case 'accommodation':
      return { changes: [`accommodation ${who}`], needs: [] }
    case 'drop':
    case 'hold certificate':
    case 'send scores':
      return { changes: [step.kind], needs: [] }
    case 'grader works':
      return { changes: ['work *'], needs: [] }
    case 'ask for certificates':
    case 'time passes':
    case 'move':
    case 'remove':
    case 'return':
      return { changes: ['*'], needs: [] }
  }
}

const covers = (one: string, other: string): boolean =>
  one === other || (one.endsWith('*') && other.startsWith(one.slice(0, -1)))

export function areRelated(one: Step, other: Step): boolean {
  const [a, b] = [footprintOf(one), footprintOf(other)]
  const touches = (changes: string[], things: string[]): boolean =>
    changes.some((change) => things.some((thing) => covers(change, thing) || covers(thing, change)))
  return touches(a.changes, [...b.changes, ...b.needs]) || touches(b.changes, a.needs)
}

/** Each step goes before all those earlier ones that it is not related to. */
function reorder(steps: readonly Numbered[]): Numbered[] {
  const order: Numbered[] = []
  for (const next of steps) order.splice(order.findLastIndex(([, step]) => areRelated(step, next[1])) + 1, 0, next)
  return order
}

/**
 * Where attempts are limited, a poor hand-in can use one up that later work would have had. So a twin that
 * skips one skips all later work for the lesson too, and the law holds under any limit.
 */
function worsen([place, step]: Numbered, term: Term): Numbered[] {
  const [from, first] = findWorseWork(term) ?? []
  if (!('quality' in step) || step.lesson !== first?.lesson || place < from!) return [[place, step]]
  if (term.twin.work === 'skipped') return []
  return [[place, place === from ? { ...step, quality: Math.max(0, step.quality - 1) } : step]]
}

/** The first hand-in that is worse in the twin. */
function findWorseWork({ steps, twin }: Term): Numbered | undefined {
  const works = [...steps.entries()].filter(([, step]) => 'quality' in step)
  return twin.work === 'same' ? undefined : works[twin.from % works.length]
}

export const lasts = (step: Step): boolean => !isAction(step) || step.fate.endsWith('taken')

/** Merely preparing a move opens the other section, and preparing a regrade gives results that the school reuses. */
export function listTwinSteps(term: Term): Numbered[] {
  const lasting = [...term.steps.entries()].filter(([, step]) => lasts(step) || ['move', 'regrade'].includes(step.kind))
  return reorder(lasting).flatMap((one) => worsen(one, term))
}

function without({ cells }: Row, lesson: string): Row['cells'] {
  const { [lesson]: _cell, ...others } = cells
  return others
}

/** [SC158] [SC161] */
export async function compareWithTwin(play: Play, twin: Play, term: Term, tally: Tally): Promise<void> {
  const [book, other] = [await play.gradebook(), await twin.gradebook()]
  const [worse, places] = [findWorseWork(term)?.[1], listTwinSteps(term).map(([place]) => place)]
  // A class keeps nothing of somebody who was removed without any work, so the twin may have had nobody to move.
  if (term.twin.work === 'skipped' && twin.formerLearnersMoved < play.formerLearnersMoved) return
  expect(twin.members, '[SC161] the members').toEqual(play.members)
  const comparable = (row: Row) => (worse ? without(row, idOf(worse.lesson)) : row)
  for (const who of play.members) {
    const law = `[SC161] the grades of ${nameOf(who)} after the same steps in another order (${places})`
    expect(comparable(other[who]!), law).toEqual(comparable(book[who]!))
  }
  tally.add(
    'order',
    places.some((place, i) => place < places[i - 1]!),
  )
  // A marker who is given other work is free to judge it otherwise.
  if (!worse || [...twin.marked].some(([place, marker]) => (play.marked.get(place) ?? '') !== marker)) return
  const law = `[SC158] against the same term with ${term.twin.work} work in ${worse.lesson}`
  tally.add(term.twin.work === 'skipped' ? 'skipped work' : 'better work', expectGradesNoWorse(other, book, law))
  expectPassesKept(await readPasses(twin, worse.who), await readPasses(play, worse.who), law)
}
