import { diffArrays } from 'diff'
import { selectTextFiles, type Files } from '../../src/contract/files.ts'
import type { Lesson } from '../../src/contract/lesson.ts'
import { buildStarterFiles } from '../../src/contract/milestones.ts'
import { codingSteps } from '../../src/course/diff/coding-steps.ts'
import { asciiSlug } from '../../src/course/lesson/slug.ts'
import { countWords } from '../../src/lib/word-patterns.ts'

/** [D41] The formula of docs/learning/COURSE.md. */
const WORDS_A_MINUTE = 150
const MINUTES_AN_EXERCISE = 1.5
const LINES_A_MINUTE = 1.5

const EXERCISE = /^:::+ exercise (.*)\n((?:(?:when|was|layout):.*\n)*)/gm

function wordsIn(markdown: string): number {
  const prose = markdown
    .replace(/```.*?```/gs, '')
    .replace(/\]\((<[^>]*>|[^)]*)\)|^ *(when|check|was|request|fault|layout|view|code|before|do):.*/gm, '')
  return countWords(prose)
}

const workingLines = (text = ''): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !/^(#|"{3})/.test(line))

/** The lines that a learner adds or changes, without comments and without prose such as a README. */
export function linesToWrite(before: Files, after: Files): number {
  const old = selectTextFiles(before)
  return Object.entries(selectTextFiles(after))
    .filter(([path, text]) => !path.endsWith('.md') && text !== old[path])
    .flatMap(([path, text]) => diffArrays(workingLines(old[path]), workingLines(text)))
    .reduce((sum, { added, count }) => sum + (added ? count : 0), 0)
}

const minutesOf = (markdown: string, lines: number): number =>
  wordsIn(markdown) / WORDS_A_MINUTE +
  MINUTES_AN_EXERCISE * [...markdown.matchAll(EXERCISE)].length +
  lines / LINES_A_MINUTE

const bodyOf = (source: string): string => source.replace(/^---\n.*?\n---\n/s, '')

/** `source` is the lesson's lesson.md. */
export const estimateOf = (lesson: Lesson, source: string): number =>
  minutesOf(bodyOf(source), linesToWrite(buildStarterFiles(lesson), lesson.solution))

/** The estimate of each stage. A lesson without stages is one. The text before the first stage belongs to it. */
export function estimatesOfStages(lesson: Lesson, source: string): number[] {
  const [opening = '', first = '', ...others] = bodyOf(source).split(/^(?=## Stage \d)/m)
  if (first === '') return [estimateOf(lesson, source)]
  const steps = codingSteps(lesson)
  return [opening + first, ...others].map((stage) => {
    const ids = [...stage.matchAll(EXERCISE)].map(([, title, lines]) =>
      asciiSlug(/^was: (.*)/m.exec(lines!)?.[1] ?? title!),
    )
    const own = steps.filter(({ id }) => ids.includes(id))
    return minutesOf(stage, own.length === 0 ? 0 : linesToWrite(own[0]!.before, own.at(-1)!.after))
  })
}

/** What a lesson states: its estimate to the nearest five minutes. A drill or an exam states its time limit. */
export const statedMinutes = (lesson: Lesson, source: string): number =>
  lesson.sitting ? lesson.minutes : Math.max(5, 5 * Math.round(estimateOf(lesson, source) / 5))
