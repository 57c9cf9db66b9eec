import { sha256 } from '@noble/hashes/sha2.js'
import type { SittingRules, Task } from '../../contract/sitting.ts'

/** Chooses the tasks of a sitting, in their order of arrival. */
type Draw = (rules: Pick<SittingRules, 'tasks' | 'count' | 'always' | 'tasksWithServices'>, seed: number) => Task[]

/**
 * [Z10] Every way in which tasks have ever been drawn. Archived editions name theirs by its number, so never change or
 * remove one: add the next, and let `getDrawVersion` choose it.
 */
export const DRAWS: Readonly<Record<number, Draw>> = { 1: skillsInTurn, 2: oneOfEachKind, 3: fewServices }

/** The number of a sitting's draw. It is part of the edition, so a lesson that names no kinds keeps the first. */
export const getDrawVersion = ({ draw, always, tasksWithServices }: SittingRules): number =>
  draw ?? (tasksWithServices ? 3 : always ? 2 : 1)

export const filterActiveTasks = (tasks: readonly Task[]): Task[] =>
  tasks.filter(({ retired }) => retired === undefined)

export const drawTasks = (rules: SittingRules, seed: number): Task[] =>
  DRAWS[getDrawVersion(rules)]!({ ...rules, tasks: filterActiveTasks(rules.tasks) }, seed)

/** The skills take turns, so that each sitting asks for all of them alike. */
function skillsInTurn({ tasks, count }: Parameters<Draw>[0], seed: number): Task[] {
  const mixed = shuffleTasks(tasks, seed, 'draw')
  const turnOf = (task: Task): number => mixed.filter(({ skill }) => skill === task.skill).indexOf(task)
  return shuffleTasks(mixed.toSorted((a, b) => turnOf(a) - turnOf(b)).slice(0, count), seed, 'order')
}

/**
 * [Z14] One task of each kind, and the rest as in the first draw. Kinds are meant for long tasks, so they come early,
 * and each is followed by an ordinary task, which lets the candidate catch up.
 */
function oneOfEachKind({ tasks, count, always = [] }: Parameters<Draw>[0], seed: number): Task[] {
  const mixed = shuffleTasks(tasks, seed, 'draw')
  const chosen = always.map((wanted) => mixed.find(({ kind }) => kind === wanted)!)
  const ordinary = tasks.filter(({ kind }) => kind === undefined)
  const rest = skillsInTurn({ tasks: ordinary, count: count - chosen.length }, seed)
  return [
    ...shuffleTasks(chosen, seed, 'order').flatMap((task, i) => [task, ...rest.slice(i, i + 1)]),
    ...rest.slice(chosen.length),
  ]
}

/** [Z19] As the second draw, but ordinary tasks bring services only as far as the kinds have left room for them. */
function fewServices(rules: Parameters<Draw>[0], seed: number): Task[] {
  const bringing = (tasks: Task[]): Task[] => tasks.filter(({ services }) => services !== undefined)
  const ofKinds = bringing(oneOfEachKind(rules, seed)).filter(({ kind }) => kind !== undefined)
  const ordinary = bringing(shuffleTasks(rules.tasks, seed, 'draw')).filter(({ kind }) => kind === undefined)
  const surplus = ordinary.slice(Math.max(0, rules.tasksWithServices! - ofKinds.length))
  return oneOfEachKind({ ...rules, tasks: rules.tasks.filter((task) => !surplus.includes(task)) }, seed)
}

export const shuffleTasks = (tasks: readonly Task[], seed: number, purpose: string): Task[] =>
  tasks.toSorted((a, b) => seededRandom(seed, purpose, a.name) - seededRandom(seed, purpose, b.name))

/** A random number of its own for each purpose, so that a new task changes little else of what a seed draws. */
export const seededRandom = (...purpose: (string | number)[]): number =>
  new DataView(sha256(new TextEncoder().encode(JSON.stringify(purpose))).buffer).getUint32(0)
