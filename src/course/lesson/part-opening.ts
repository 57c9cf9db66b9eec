import type { SourceProblem } from '../../contract/lab.ts'
import type { ProseSection } from '../../contract/lesson.ts'
import { loadMarkdownExtras } from './markdown-extras.ts'
import type { LessonTargets } from './links.ts'
import { renderProse } from './markdown.ts'

export interface OpeningOptions {
  /** The part's title. */
  title: string
  file: string
  /** The line of the file on which the text begins. */
  line: number
  targets: LessonTargets
  problems: SourceProblem[]
}

/**
 * Reads what a part is about. The text can do what a lesson's text can do without a lab: there are no files, faults or
 * requests.
 */
export async function readOpening(
  text: string,
  { title, file, line, targets, problems }: OpeningOptions,
): Promise<ProseSection[]> {
  const { prose, steps, predictions } = renderProse(text, {
    title,
    file,
    line,
    problems,
    id: '',
    images: {},
    extras: await loadMarkdownExtras(text),
    targets: { files: {}, solution: {}, faults: [], requests: [], ...targets },
    conditions: { faults: [], requests: [], services: [], files: [], checks: [] },
  })
  const needsLab = steps.length > 0 || predictions.length > 0 || /\]\(panel:/.test(text)
  if (needsLab)
    problems.push({
      file,
      line,
      key: 'opening',
      message: 'a part has no lab, so its text cannot have exercises, predictions or panels',
      help: 'Move them to a lesson.',
    })
  return prose
}
