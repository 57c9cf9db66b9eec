import { getFileText, type Files } from '../contract/files.ts'
import type { SourceProblem } from '../contract/lab.ts'

/** The sentences that a new lesson or course has in place of its author's own. */
export const PLACEHOLDERS = {
  summary: 'Say in one sentence what the learner builds.',
  objective: 'Say what the learner can do afterwards',
  text: 'Say what the system does, and what goes wrong.',
  courseSummary: 'What the course is about, in a sentence.',
}

export type Placeholder = SourceProblem & { sentence: string }

/**
 * [D77] Finds the placeholders outside a file's comments. Only publishing refuses them, and no reader does, because
 * lessons that were published with one must still open.
 */
export const findPlaceholders = (file: string, text: string): Placeholder[] =>
  text.split('\n').flatMap((line, i) =>
    Object.values(PLACEHOLDERS)
      .filter((sentence) => line.replace(/(^|\s)#\s.*/, '').includes(sentence))
      .map((sentence) => ({
        file,
        line: i + 1,
        key: '',
        message: `“${sentence}” is a placeholder`,
        help: 'Replace it with your own words.',
        sentence,
      })),
  )

export const findLessonPlaceholders = (files: Files): Placeholder[] =>
  findPlaceholders('lesson.md', getFileText(files, 'lesson.md') ?? '')
