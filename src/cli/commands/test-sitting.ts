import { readFile } from 'node:fs/promises'
import { SITTING_FILE } from '../../contract/sitting.ts'
import type { OutsideWorld } from '../../contract/world.ts'
import type { SittingLesson } from '../../sitting/plan.ts'
import { minutesText } from '../../sitting/words.ts'
import { FAILED, OK, UsageError } from '../errors.ts'
import { readHandedIn } from '../folder.ts'
import { replayOf, type Replayed } from '../grade/sitting.ts'
import { onInterrupt } from '../interrupt.ts'
import { dim, mark, plain, say, sayJson, strong } from '../print.ts'
import { createProcessRuntime } from '../sandbox/index.ts'

/** `faultline test FILE --lesson EXAM`: plays a sitting again, and prints its result. */
export async function testSitting(place: string, lesson: SittingLesson, world: OutsideWorld | null, json: boolean): Promise<number> {
  const files = /\.json$/i.test(place) ? { [SITTING_FILE]: await readRecord(place) } : await readHandedIn(place)
  const replay = await replayOf(lesson, files, world)
  const runtime = createProcessRuntime({ hasGuests: true })
  const release = onInterrupt(() => runtime.dispose())
  try {
    const result = await replay(runtime)
    if (json) sayJson(result)
    else sayResult(result)
    return result.passed ? OK : FAILED
  } finally {
    release()
    runtime.dispose()
  }
}

const readRecord = (file: string): Promise<string> => readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
  throw new UsageError(`${file}: ${error.code === 'ENOENT' ? 'there is no such file' : `it cannot be read (${error.message})`}. Give the file that "Save the sitting" has made.`)
})

function sayResult({ skills, marks, passed, reason, isSameLog }: Replayed): void {
  for (const skill of skills) {
    say(strong(`${skill.name}: ${skill.points} of ${skill.pointsMax}`))
    for (const { title, points, pointsMax, message, moments } of marks.filter((one) => one.skill === skill.name)) {
      say(`  ${mark(points === pointsMax)} ${title}${message === '' ? '' : `. ${message}`}`)
      for (const { t, words } of moments) say(dim(`      ${minutesText(t)}  ${plain(words)}`))
    }
  }
  say(strong(`${passed ? 'Passed' : 'Not passed'}: ${reason}`))
  say(isSameLog ? 'The candidate\'s page had the same log.' : 'The candidate\'s page had another log: the file was edited, or the page was of another version. This result counts.')
}
