import type { Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { ConditionTargets } from './step-conditions.ts'
import type { MarkdownExtras } from './markdown-extras.ts'
import type { LinkTargets } from './links.ts'

/** The options for reading a lesson's text. */
export interface ProseOptions {
  /** The lesson's title, which is also that of the section before the first h2. */
  title: string
  file: string
  /** The line of the file on which the body begins. */
  line: number
  targets: LinkTargets
  conditions: ConditionTargets
  /** The lesson's id, and the images in its folder. */
  id: string
  images: Files
  /** Puts the pictures into the HTML itself. */
  embedsImages?: boolean | undefined
  extras: MarkdownExtras
  problems: SourceProblem[]
}
