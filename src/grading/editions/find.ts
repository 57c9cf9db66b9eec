import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import type { SittingRecord } from '../../contract/sitting.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { loadWorld } from '../../course/lesson/load.ts'
import { planSitting, type Plan, type SittingLesson } from '../../course/sitting/plan.ts'
import { computeSittingEdition } from '../../course/sitting/rules.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Editions } from './course.ts'
import { editionToLesson } from './edition.ts'
import type { ArchivedEdition } from './sitting-entries.ts'

/** `earlier`: null if the sitting belongs to the lesson as it is now. */
export interface EditionMatch {
  id: string
  plan: Plan
  earlier: ArchivedEdition | null
}

/** Versions of Faultline that have no digest wrote no versions into their sittings. */
const wroteNoVersions = ({ faultline }: ArchivedEdition): boolean => !faultline.includes('+')

/**
 * [Z10] Draws a sitting again, from the edition under which it was taken. The candidate's file only chooses among the
 * course's own editions. If the one that it names is missing, the newest that draws the same files will do.
 */
export function findEdition(
  record: SittingRecord,
  lesson: SittingLesson,
  { current, archived, file = 'lessons/editions.json' }: Editions,
): EditionMatch {
  const { versions } = record
  const named = archived.filter((one) => (versions ? one.id === versions.edition : wroteNoVersions(one)))
  for (const one of [...named, null, ...archived.toReversed()]) {
    const earlier = one?.id === current ? null : one
    const plan = planSitting(earlier ? editionToLesson(earlier.edition) : lesson, record)
    if (computeSittingEdition(plan) === record.edition) return { id: earlier?.id ?? current, plan, earlier }
  }
  const missing = `the sitting was drawn from another edition of the lesson, which ${file} does not have.`
  const needed = versions
    ? `It needs version ${versions.course} of the course ` +
      `(edition ${versions.edition}, Faultline ${versions.faultline}).`
    : 'It names no version, so it needs the course as it was on the day of the sitting.'
  throw new UsageError(`${missing} ${needed} Grade it with a copy of that version.`)
}

/** The outside world of an archived edition. Node imports it from a file. */
export async function importEditionWorld({
  edition: { world },
}: Pick<ArchivedEdition, 'edition'>): Promise<OutsideWorld | null> {
  if (world === null) return null
  const folder = await mkdtemp(path.join(os.tmpdir(), 'faultline-edition-'))
  try {
    await writeFile(path.join(folder, 'world.ts'), world)
    return await loadWorld(folder)
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
