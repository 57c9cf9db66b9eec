import fs from 'node:fs'
import path from 'node:path'
import type { LabEvent } from '../../contract/events.ts'
import { computeFileEdits, type Files } from '../../contract/files.ts'
import type { LinkMoment, RunLink } from '../../contract/link.ts'
import { computeFilesDigest, LinkError, writeLink } from '../../contract/link-encoding.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { Schedule } from '../../checks/scenario/schedule.ts'
import { Log } from '../../kernel/log.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { readLock } from '../../node/python-sources.ts'
import type { Target } from './target.ts'
import { writeOwnFiles, type Output } from '../../node/output/own-files.ts'

/** A schedule with its file name, and the event that shows what it breaks, if known. */
export interface NamedSchedule {
  name: string
  schedule: Schedule
  moment?: LinkMoment | null
  /** The text of a pytest check that fails in the same way. */
  check?: string | undefined
}

/** Earlier findings stay. So does a check that the user has edited, because it is meant to become one of theirs. */
const FINDINGS: Output = {
  name: 'findings',
  isKept: () => true,
  isOptional: (name) => name.endsWith('.py'),
  findUnlisted: (folder) =>
    fs
      .globSync('*.{json,link}', { cwd: folder })
      .filter((name) => /^(#\/run\/|\{\s*"format": "faultline-schedule\/)/.test(readText(path.join(folder, name)))),
}

const readText = (file: string): string => (fs.statSync(file).isFile() ? fs.readFileSync(file, 'utf8') : '')

/** Calls `write`, and explains a failure by the option that names the place. */
export function writeFor<T>(option: string, place: string, write: () => T): T {
  try {
    return write()
  } catch (error) {
    if (error instanceof UsageError) throw error
    throw new UsageError(`${option}: ${place} cannot be written: ${getErrorMessage(error)}`)
  }
}

/**
 * Writes the files of `--out`: each schedule as NAME.json, and its check as test_NAME.py. For a lesson, adds NAME.link,
 * which opens the same run in the course's page. Returns the paths of the files.
 */
export async function writeOut(folder: string, found: NamedSchedule[], { lesson, files }: Target): Promise<string[]> {
  if (found.length === 0) return []
  const sandbox = computeFilesDigest({ lock: await readLock() })
  const texts: Record<string, string> = {}
  for (const { name, schedule, moment = null, check } of found) {
    texts[`${name}.json`] = `${JSON.stringify(schedule, null, 1)}\n`
    const link = lesson === null ? null : pageLinkOf(schedule, moment, lesson, files, sandbox)
    if (link !== null) texts[`${name}.link`] = `${link}\n`
    if (check !== undefined) texts[`test_${name}.py`] = check
  }
  return writeFor('--out', folder, () => writeOwnFiles(folder, FINDINGS, texts)).map((name) => path.join(folder, name))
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
