import { mkdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import type { LabEvent } from '../../contract/events.ts'
import { computeFileEdits, type Files } from '../../contract/files.ts'
import type { LinkMoment, RunLink } from '../../contract/link.ts'
import { computeFilesDigest, LinkError, writeLink } from '../../contract/link-encoding.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { Schedule } from '../../checks/explore/schedule.ts'
import { Log } from '../../kernel/log.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { readLock } from '../../node/python-sources.ts'
import type { Target } from './target.ts'

/** A schedule with its file name, and the event that shows what it breaks, if known. */
export interface NamedSchedule {
  name: string
  schedule: Schedule
  moment?: LinkMoment | null
}

/** Writes a file that an option asks for, and returns its path. */
export async function writeOutput(option: string, file: string, text: string): Promise<string> {
  try {
    await mkdir(path.dirname(file), { recursive: true })
    await writeFile(file, text)
  } catch (error) {
    throw new UsageError(`${option}: ${file} cannot be written: ${getErrorMessage(error)}`)
  }
  return file
}

/**
 * Writes the files of `--out`: each schedule as NAME.json. For a lesson, adds NAME.link, which opens the same run in
 * the course's page. Returns the paths of the files.
 */
export async function writeOut(folder: string, found: NamedSchedule[], { lesson, files }: Target): Promise<string[]> {
  const sandbox = computeFilesDigest({ lock: await readLock() })
  const written: string[] = []
  const write = async (name: string, text: string): Promise<void> => {
    written.push(await writeOutput('--out', path.join(folder, name), `${text}\n`))
  }
  for (const { name, schedule, moment = null } of found) {
    await write(`${name}.json`, JSON.stringify(schedule, null, 1))
    const link = lesson === null ? null : pageLinkOf(schedule, moment, lesson, files, sandbox)
    if (link !== null) await write(`${name}.link`, link)
  }
  return written
}

/** Returns the part of a link that follows the page's address; null if the run is too long for a link. */
function pageLinkOf(
  { seed, machinesDiffer, until, commands }: Schedule,
  moment: LinkMoment | null,
  lesson: Lesson,
  files: Files,
  sandbox: string,
): string | null {
  const link: RunLink = {
    lesson: lesson.id,
    start: computeFilesDigest(lesson.start),
    edits: computeFileEdits(lesson.start, files),
    seed,
    machinesDiffer,
    sandbox,
    commands,
    until,
    ...(moment ? { moment } : {}),
  }
  try {
    return `#${writeLink(link)}`
  } catch (error) {
    if (error instanceof LinkError) return null
    throw error
  }
}

/** Describes an event of a log for a link. */
export function momentAt(events: LabEvent[], seq: number): LinkMoment | null {
  const event = events[seq]
  if (event === undefined) return null
  const log = new Log()
  for (const earlier of events.slice(0, event.seq + 1)) log.append(earlier)
  return { seq: event.seq, t: event.t, kind: event.kind, hash: log.hash() }
}
