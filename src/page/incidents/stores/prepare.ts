import * as z from 'zod/mini'
import { gradedFiles } from '../../../contract/learner-files.ts'
import type { LabPorts } from '../../lab/stores/ports.ts'
import type { LabOpener } from './lab.ts'
import { readLog } from './log.ts'
import type { Project } from './projects.ts'
import { preparedSchema, toOutcome, type Prepared } from './schemas.ts'

type Ports = Pick<LabPorts, 'activity' | 'links' | 'newId'> & LabOpener

const NAME = 'next-incident'
/** So many of the latest causes are tried last. */
const RECENT = 4
const storedSchema = z.object({ digest: z.string(), prepared: preparedSchema })

const NONE_FOUND =
  'The lab found no mistake in this project that it could hide from ordinary traffic, and then prove. Each attempt tries other mistakes.'

/**
 * [IP4] Returns the next incident of a project. It is stored until the learner begins it, so the page can call this
 * ahead of time. Rejects with a message for the learner.
 */
export async function prepareIncident(
  { lesson, files }: Project,
  ports: Ports,
  signal: AbortSignal,
): Promise<Prepared> {
  const { computeFilesDigest, sandbox } = await ports.links()
  // A proof holds only for these files, these customers and these libraries.
  const digest = computeFilesDigest({ ...gradedFiles(lesson, files).files, ...lesson.checks, '': sandbox })
  const stored = storedSchema.safeParse(ports.activity.read(NAME)).data
  if (stored?.digest === digest) return stored.prepared
  const lab = await ports.openLab(lesson, files)
  const met = readLog(ports.activity).map(({ cause }) => cause)
  const avoid = [...met.map(({ id }) => id), ...met.slice(0, RECENT).map(({ kind }) => kind)]
  const drawn = await lab.draw({ seed: ports.newId(), avoid }, signal)
  if (drawn === null) throw new Error(NONE_FOUND)
  signal.throwIfAborted()
  const { incident, shift } = drawn
  const moments = lab.listMoments(incident, shift)
  const prepared = { incident, release: toOutcome(shift), commands: shift.commands, moments }
  ports.activity.write(NAME, { digest, prepared })
  return prepared
}

export const forgetPrepared = ({ activity }: Pick<Ports, 'activity'>): void => void activity.write(NAME, null)
