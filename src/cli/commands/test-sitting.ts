import { readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { toFileBytes } from '../../contract/files.ts'
import { SITTING_FILE } from '../../contract/sitting.ts'
import { minutesText } from '../../course/sitting/action-text.ts'
import type { WithEditions } from '../../grading/editions/in-edition.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { readSubmission } from '../../grading/intake/read-submission.ts'
import { readSitting, prepareSittingReplay, type ReplayedSitting } from '../../grading/replay-sitting.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { dim, mark, printLine, printJson, strong } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'

/** `faultline test FILE --lesson EXAM`: plays a sitting again, and prints its result. */
export async function testSitting(place: string, exam: WithEditions, json: boolean): Promise<number> {
  const { name, bytes } = await fileAt(place)
  const read = readSitting(bytes)
  if ('problem' in read)
    throw new UsageError(
      `${name} is not graded: ${read.problem}. ${read.isNewer ? 'Update Faultline.' : GIVE_THE_FILE}`,
    )
  const replay = await prepareSittingReplay(exam, { [SITTING_FILE]: read.text }).catch((error: unknown) => {
    throw error instanceof UsageError
      ? new UsageError(`${name} is not graded: ${error.message}`, error.problems)
      : error
  })
  const runtime = createProcessRuntime({ hasGuests: true })
  const release = onInterrupt(() => runtime.dispose())
  try {
    const result = await replay(runtime)
    if (json) printJson(result)
    else sayResult(result)
    return result.passed ? OK : FAILED
  } finally {
    release()
    runtime.dispose()
  }
}

const GIVE_THE_FILE = 'Pass the file downloaded with "Save the sitting".'

/** `place` is the file itself, under any name, or a folder or a zip that holds it. */
async function fileAt(place: string): Promise<{ name: string; bytes: Uint8Array }> {
  const isFolder = !/\.json$/i.test(place) && (await stat(place).catch(() => null))?.isDirectory()
  if (!isFolder && !place.endsWith('.zip'))
    return { name: place, bytes: await readFile(place).catch(unreadable(place)) }
  const files = await readSubmission(place)
  // Browsers number a second download: "sitting (1).json".
  const names = SITTING_FILE in files ? [SITTING_FILE] : Object.keys(files).filter((name) => /\.json$/i.test(name))
  if (names.length === 1) return { name: path.join(place, names[0]!), bytes: toFileBytes(files[names[0]!]!) }
  const found = names.length === 0 ? `no ${SITTING_FILE}` : `several files that may be the sitting: ${names.join(', ')}`
  throw new UsageError(`${place} has ${found}. ${GIVE_THE_FILE}`)
}

const unreadable =
  (file: string) =>
  (error: NodeJS.ErrnoException): never => {
    const why = error.code === 'ENOENT' ? 'there is no such file' : `it cannot be read (${error.message})`
    throw new UsageError(`${file}: ${why}. ${GIVE_THE_FILE}`)
  }

function sayResult({ skills, marks, passed, reason, isSameLog, notes }: ReplayedSitting): void {
  for (const skill of skills) {
    printLine(strong(`${skill.name}: ${skill.points} of ${skill.pointsMax}`))
    for (const { title, points, pointsMax, message, moments } of marks.filter((one) => one.skill === skill.name)) {
      printLine(`  ${mark(points === pointsMax)} ${title}${message === '' ? '' : `. ${message}`}`)
      for (const { t, words } of moments) printLine(dim(`      ${minutesText(t)}  ${escapeControlChars(words)}`))
    }
  }
  printLine(strong(`${passed ? 'Passed' : 'Not passed'}: ${reason}`))
  for (const note of notes) printLine(note)
  if (isSameLog) printLine("Replaying the sitting gave the same events as in the candidate's browser.")
}
