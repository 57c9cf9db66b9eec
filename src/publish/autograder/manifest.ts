import fs from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import { RELEASES } from '../../contract/scheme.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { PLATFORMS } from './platforms.ts'

/** The names in an autograder's folder. */
export const MANIFEST = 'autograder.json'
export const COURSE = 'course'
export const WITHHELD = 'withheld'

const manifestSchema = z.object({
  format: z.literal('faultline-autograder'),
  version: z.literal(1),
  platform: z.enum(PLATFORMS),
  /** The lesson's id, which is its path in course/lessons. */
  lesson: z.string(),
  title: z.string(),
  randomRuns: z.int(),
  /** The factor that turns points into the whole numbers that Classroom 50 takes. */
  scale: z.int(),
  /** The Python packages that the lesson needs in addition to the sandbox's. */
  packages: z.array(z.string()),
  /** Withheld seeds that are not also the lesson's own. */
  withheldSeeds: z.array(z.int()),
  /** For a drill or an exam: the seed that each learner was given. */
  sittingSeeds: z.record(z.string(), z.int()).optional(),
  /** [GR21] The earlier editions whose sittings count. */
  editions: z.array(z.string()).optional(),
  /** When Gradescope shows the results; at once by default. */
  release: z.enum(RELEASES).optional(),
})

/** What `faultline build --autograder` tells `faultline autograde`. */
export type Manifest = z.infer<typeof manifestSchema>

export const lessonPath = ({ lesson }: Pick<Manifest, 'lesson'>): string => `${COURSE}/lessons/${lesson}`

export function readManifest(autograder: string): Manifest {
  const file = path.join(autograder, MANIFEST)
  try {
    return manifestSchema.parse(JSON.parse(fs.readFileSync(file, 'utf8')))
  } catch {
    throw new UsageError(`${file} is missing or damaged. Build the autograder again: npx faultline build --autograder`)
  }
}
