import { readFile } from 'node:fs/promises'
import path from 'node:path'
import * as z from 'zod/mini'
import { filesSchema } from '../../contract/files.ts'
import { getDrawVersion } from '../../course/sitting/draw-tasks.ts'
import type { SittingLesson } from '../../course/sitting/plan.ts'
import { DEFAULT_WORTH } from '../../course/sitting/score.ts'

const [text, number] = [z.string(), z.number()]
const owned = z.object({ name: text, folder: text, inCluster: z.optional(z.literal(true)) })
const hunks = z.array(z.object({ path: text, before: z.nullable(text), after: z.nullable(text) }))

/**
 * [Z10] An edition is everything that grading needs from a drill or an exam at one point in its history. It has no
 * solutions and no mails. Archives store this shape, which owes nothing to the loader: a new key must be optional.
 */
export const editionSchema = z.object({
  lesson: text,
  minutes: number,
  rules: z.object({
    count: number,
    every: number,
    pause: z.nullable(number),
    pass: number,
    budget: number,
    report: z.boolean(),
    witness: owned,
    services: z.array(owned),
    draw: number,
    worth: z.object({
      repaired: number,
      inTime: number,
      promises: number,
      budget: number,
      service: number,
      lines: number,
    }),
    guards: z.optional(z.literal(true)),
    always: z.optional(z.array(text)),
    tasksWithServices: z.optional(number),
  }),
  start: filesSchema,
  tasks: z.array(
    z.object({
      name: text,
      title: text,
      skill: text,
      minutes: number,
      draw: z.record(text, z.array(text)),
      bug: hunks,
      deploy: hunks,
      probe: text,
      /** The service that the candidate's report has to name. */
      culprit: z.optional(text),
      kind: z.optional(text),
      services: z.optional(z.array(owned)),
      releases: z.optional(z.object({ deployment: text, every: number })),
      retired: z.optional(text),
    }),
  ),
  /** The text of the lesson's world.ts. */
  world: z.nullable(text),
})
export type Edition = z.infer<typeof editionSchema>

/** The lesson as it is now. `folder`: the lesson's own. */
export async function currentEdition({ id, minutes, start, sitting }: SittingLesson, folder: string): Promise<Edition> {
  const world = await readFile(path.join(folder, 'world.ts'), 'utf8').catch(() => null)
  // Parsing drops what an edition does not have, and puts the keys into one order.
  return editionSchema.parse({
    lesson: id,
    minutes,
    start,
    world: world?.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n') ?? null,
    rules: { draw: getDrawVersion(sitting), worth: DEFAULT_WORTH, ...sitting },
    tasks: sitting.tasks.map((task) => ({ ...task, culprit: task.report?.service })),
  })
}

/** The edition as a lesson that can be drawn and played. What only the page shows is blank. */
export function editionToLesson({ lesson, minutes, start, rules, tasks }: Edition): SittingLesson {
  const mail = { from: '', subject: '', text: '' }
  const reportOn = (service: string) => ({ service, felt: '', cause: '', repair: '', prevention: '' })
  return {
    id: lesson,
    minutes,
    start,
    sitting: {
      ...rules,
      daily: false,
      solutions: false,
      badge: false,
      tasks: tasks.map(({ culprit, ...task }) => ({
        ...task,
        mail,
        solution: [],
        ...(culprit === undefined ? {} : { report: reportOn(culprit) }),
      })),
    },
  }
}
