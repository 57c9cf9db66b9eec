import { readFile } from 'node:fs/promises'
import path from 'node:path'
import * as z from 'zod'

export const WRITTEN_GRADES_FILE = 'gradebook-written.json'

const schema = z.array(z.tuple([z.string(), z.string(), z.number()]))
/** [GR6] Every grade that runs with this --out have written into a gradebook, as its lesson, its learner and itself. */
export type WrittenGrades = z.infer<typeof schema>

/** Without a usable record, no cell counts as Faultline's own, which is safe. */
export const readWrittenGrades = (out: string): Promise<WrittenGrades> =>
  readFile(path.join(out, WRITTEN_GRADES_FILE), 'utf8')
    .then((text) => schema.parse(JSON.parse(text)))
    .catch(() => [])
