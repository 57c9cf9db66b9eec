import { failureText } from '../../../contract/failure-text.ts'
import { isSameContent, getFileText, type LabEvent, type Lesson, type Files } from '../../shared/stores/contract.ts'
import type { CheckSummary } from '../../shared/stores/progress/check-summary.ts'
import { clockText, describeEvent } from '../../../views/reducers/index.ts'
import { truncateAtLine, toCodeFence } from './excerpt.ts'

/** The maximum number of characters, chosen so that every assistant accepts the whole text. */
const TASK = 5000
const FILE = 8000
const FILES = 14_000
const EXPLANATION = 1500
const EVENTS = 24

const REQUEST = `I am learning to build microservices in Python, and one of my lesson’s checks fails. Help me find the cause myself:

- Ask me one question at a time, and wait for my answer.
- Do not write the corrected code, and do not reveal the solution, even if I ask. Give me a smaller hint instead.
- If I have misunderstood an idea, explain the idea with another example.`

export interface Question {
  lesson: Pick<Lesson, 'title' | 'summary' | 'start' | 'solution'>
  /** The task from the lesson's text, as plain text. */
  task: string
  files: Readonly<Files>
  check: Pick<CheckSummary, 'title' | 'hidden' | 'shown'>
  /** The log of the world in which the check failed; null if there is none. */
  log: readonly LabEvent[] | null
}

/**
 * Writes the learner's question for an assistant: all the context that it needs, and the request not to solve the task.
 */
export function assistantText({ lesson, task, files, check, log }: Question): string {
  const { title, hidden, shown } = check
  const events = hidden ? [] : eventsOf(shown.events, log)
  const parts = [
    REQUEST,
    `# The lesson: ${lesson.title}\n\n${lesson.summary}\n\n${truncateAtLine(task, TASK)}`,
    hidden
      ? `# The check that fails\n\nIt is hidden. Its hint: ${shown.hint}`
      : `# The check that fails: ${title}\n\n${failureText(shown).message}\n\n${toCodeFence(truncateAtLine(shown.explanation, EXPLANATION))}`,
    events.length === 0
      ? ''
      : `# What happened\n\nTimes are minutes and seconds of the simulated clock.\n\n${toCodeFence(events.join('\n'))}`,
    `# My code\n\n${codeOf(lesson, files)}`,
  ]
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`
}

function eventsOf(telling: readonly number[], log: readonly LabEvent[] | null): string[] {
  if (log === null) return []
  return [...telling]
    .sort((a, b) => a - b)
    .slice(0, EVENTS)
    .flatMap((seq) => {
      const event = log[seq]
      return event === undefined ? [] : [`${clockText(event.t)} ${event.process || 'lab'}: ${describeEvent(event)}`]
    })
}

/** Returns the files that the lesson asks to change, then the others that the learner has changed. */
function codeOf({ start, solution }: Question['lesson'], files: Readonly<Files>): string {
  const asked = Object.keys(solution)
  const paths = [
    ...asked,
    ...Object.keys(files).filter((path) => !asked.includes(path) && !isSameContent(files[path], start[path])),
  ]
  let room = FILES
  return paths
    .flatMap((path) => {
      const text = getFileText(files, path)
      if (text === undefined) return []
      if (room <= 0) return [`${path} is left out.`]
      const shown = truncateAtLine(text, Math.min(room, FILE))
      room -= shown.length
      return [`${path}:\n\n${toCodeFence(shown, path.endsWith('.py') ? 'python' : '')}`]
    })
    .join('\n\n')
}
