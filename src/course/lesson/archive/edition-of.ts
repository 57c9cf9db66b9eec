import { editionSchema, termsSchema, type Edition } from '../../../contract/edition.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { DEFAULT_WORTH } from '../../sitting/score.ts'
import { hashContent } from './contents.ts'

/** Parsing drops what decides no result, and puts the keys into one order. */
export const hashTerms = (edition: Omit<Edition, 'id'>): string => hashContent(termsSchema.parse(edition))

/** Gives an edition the id that follows from its terms. */
export const identified = (edition: Omit<Edition, 'id'>): Edition =>
  editionSchema.parse({ ...edition, id: hashTerms(edition) })

/** [D14] The lesson as it is now. `world`: as in an Edition. */
export function editionOf(lesson: Lesson, world?: string | null): Edition {
  const {
    title,
    objectives,
    part,
    minutes,
    solution,
    sitting,
    editable = [],
    guards = [],
    machinesDiffer = true,
  } = lesson
  return identified({
    ...lesson,
    asked: Object.keys(solution),
    editable,
    guards,
    machinesDiffer,
    world,
    sitting: sitting && {
      minutes,
      worth: DEFAULT_WORTH,
      ...sitting,
      tasks: sitting.tasks.map((task) => ({ ...task, culprit: task.report?.service })),
    },
    names: { title, objectives, part: part.title },
    mails: sitting && Object.fromEntries(sitting.tasks.map(({ name, mail }) => [name, mail])),
  })
}
