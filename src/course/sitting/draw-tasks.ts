import { sha256 } from '@noble/hashes/sha2.js'
import type { SittingRules, Task } from '../../contract/sitting.ts'

type Pool = Pick<SittingRules, 'tasks' | 'count' | 'always' | 'tasksWithServices'>

export const filterActiveTasks = (tasks: readonly Task[]): Task[] =>
  tasks.filter(({ retired }) => retired === undefined)

/**
 * [Z1] Chooses the tasks of a sitting, in their order of arrival. [Z19] Ordinary tasks bring services only as far as the
 * kinds have left room for them. A sitting stores only its seed, so tests pin what released editions draw.
 */
export function drawTasks({ tasksWithServices = Infinity, ...rules }: Pool, seed: number): Task[] {
  const tasks = filterActiveTasks(rules.tasks)
  const bringing = (some: Task[]): Task[] => some.filter(({ services }) => services !== undefined)
  const ofKinds = bringing(oneOfEachKind({ ...rules, tasks }, seed)).filter(({ kind }) => kind !== undefined)
  const ordinary = bringing(shuffleTasks(tasks, seed, 'draw')).filter(({ kind }) => kind === undefined)
  const surplus = ordinary.slice(Math.max(0, tasksWithServices - ofKinds.length))
  return oneOfEachKind({ ...rules, tasks: tasks.filter((task) => !surplus.includes(task)) }, seed)
}

/** The skills take turns, so that each sitting asks for all of them alike. */
function skillsInTurn({ tasks, count }: Pool, seed: number): Task[] {
  const mixed = shuffleTasks(tasks, seed, 'draw')
  const turnOf = (task: Task): number => mixed.filter(({ skill }) => skill === task.skill).indexOf(task)
  return shuffleTasks(mixed.toSorted((a, b) => turnOf(a) - turnOf(b)).slice(0, count), seed, 'order')
}

/**
 * [Z14] One task of each kind, and the rest with the skills taking turns. Kinds are meant for long tasks, so they come early,
 * and each is followed by an ordinary task, which lets the candidate catch up.
 */
function oneOfEachKind({ tasks, count, always = [] }: Pool, seed: number): Task[] {
  const mixed = shuffleTasks(tasks, seed, 'draw')
  const chosen = always.map((wanted) => mixed.find(({ kind }) => kind === wanted)!)
  const ordinary = tasks.filter(({ kind }) => kind === undefined)
  const rest = skillsInTurn({ tasks: ordinary, count: count - chosen.length }, seed)
  return [
    ...shuffleTasks(chosen, seed, 'order').flatMap((task, i) => [task, ...rest.slice(i, i + 1)]),
    ...rest.slice(chosen.length),
  ]
}

export const shuffleTasks = (tasks: readonly Task[], seed: number, purpose: string): Task[] =>
  tasks.toSorted((a, b) => seededRandom(seed, purpose, a.name) - seededRandom(seed, purpose, b.name))

/** A random number of its own for each purpose, so that a new task changes little else of what a seed draws. */
export const seededRandom = (...purpose: (string | number)[]): number =>
  new DataView(sha256(new TextEncoder().encode(JSON.stringify(purpose))).buffer).getUint32(0)
