import * as z from 'zod/mini'
import { timedCommandSchema } from './commands.ts'
import { fileEditsSchema } from './files.ts'
import { DEFAULT_LIMITS } from './run.ts'

/**
 * A run as a link: everything that a replay needs (SPEC L1), and the moment in view. The link may come from a stranger,
 * so everything in it is bounded.
 */
function isInside(path: string): boolean {
  return (
    path.length <= 300 &&
    !/[\\\p{Cc}]/u.test(path) &&
    path.split('/').every((part) => part !== '' && part !== '.' && part !== '..')
  )
}

const momentSchema = z.object({
  /** The event in view. */
  seq: z.int().check(z.nonnegative()),
  t: z.number().check(z.nonnegative()),
  kind: z.string().check(z.maxLength(40)),
  /** SHA-256 of the log up to and including that event, as hex. */
  hash: z.string().check(z.regex(/^[0-9a-f]{64}$/)),
})
export type LinkMoment = z.infer<typeof momentSchema>

const lessonIdSchema = z.string().check(z.maxLength(200), z.regex(/^[\w-]+(\/[\w-]+)*$/, 'must be the id of a lesson'))

const editsSchema = fileEditsSchema.check((context) => {
  for (const path of Object.keys(context.value)) {
    if (!isInside(path))
      context.issues.push({ code: 'custom', input: path, path: [path], message: 'must be a path inside the project' })
  }
})

export const MAX_PROJECT_NAME_LENGTH = 80

const projectSchema = z.object({
  /** A name that was taken has a number after it. */
  name: z.string().check(z.maxLength(MAX_PROJECT_NAME_LENGTH + 10)),
  /** The lesson that the project was copied from. */
  lesson: z.optional(lessonIdSchema),
  /** How the project differs from the files that its services had last: by its checks, and by later edits. */
  edits: editsSchema,
  /** What the sender was looking at. A panel that the page does not have is ignored. */
  view: z.object({ panel: z.string().check(z.maxLength(40)), isPast: z.boolean() }),
})

/** The most characters of each text that describes a failure. */
export const MAX_FAILURE_LENGTH = 600
const failureText = z.string().check(z.maxLength(MAX_FAILURE_LENGTH))

export const runLinkSchema = z.object({
  /** The lesson's id, such as 04-resilience/01-timeouts. */
  lesson: lessonIdSchema,
  /** Digest of the lesson's own files, to which `edits` apply. */
  start: z.string().check(z.maxLength(64)),
  /** The learner's changes to these files when the run began: new content by path, null for a deleted file. */
  edits: editsSchema,
  seed: z.int(),
  /** If absent: the default epoch of every run. */
  epoch: z.optional(z.number()),
  /** As in a RunRequest. */
  machinesDiffer: z.optional(z.boolean()),
  /**
   * Digest of the sandbox's packages in the page that made the link. Links from before these packages first changed
   * have none.
   */
  sandbox: z.optional(z.string().check(z.maxLength(64))),
  commands: z.array(timedCommandSchema),
  /** The set-up commands of the search that has found this run, as SERVICE COMMAND (SPEC E23). */
  before: z.optional(z.array(z.string()).check(z.maxLength(100))),
  /** Virtual ns up to which the run is replayed. */
  until: z.number().check(z.minimum(0), z.maximum(DEFAULT_LIMITS.virtualTime)),
  /** If absent: the end of the run. */
  moment: z.optional(momentSchema),
  /** What "Find what breaks" has found in this run: what went wrong, and what was done to the lab. */
  failure: z.optional(z.object({ title: failureText, story: failureText })),
  /** The sender's secrets were replaced, so the log cannot be the same, and the moment has no hash of it. */
  hasStandIns: z.optional(z.boolean()),
  /** [D93] It is the run of a lesson's figure, and this panel shows it best. A panel that the page lacks is ignored. */
  figure: z.optional(z.string().check(z.maxLength(40))),
  /** Only in a link from the playground. Without a moment, such a link holds no run. */
  project: z.optional(projectSchema),
})
export type RunLink = z.infer<typeof runLinkSchema>
