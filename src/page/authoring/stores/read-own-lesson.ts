import type { LessonContext } from '../../../authoring/served-lesson.ts'
import { getFileText, type Files } from '../../../contract/files.ts'
import type { SourceProblem } from '../../../contract/lab.ts'
import type { LoadedLesson } from '../../../contract/lesson.ts'
import { WITHHELD } from '../../../contract/withheld.ts'
import { applyGuardSetting } from '../../../course/lesson/guards.ts'
import { loadMarkdownExtras } from '../../../course/lesson/markdown-extras.ts'
import { parseVariants } from '../../../course/lesson/parse-variants.ts'
import { fileProblem } from '../../../course/lesson/untrusted/limits.ts'
import { normaliseLessonFiles, type UntrustedLesson } from '../../../course/lesson/untrusted/read-folder.ts'

/** [AU23] Reads a lesson of the author's own course. It needs none of the limits of a lesson from anybody. */
export async function readOwnLesson(draft: Files, context: LessonContext): Promise<UntrustedLesson> {
  const { world, hasGuards, ...around } = context
  const unreadable: SourceProblem[] = []
  const files = normaliseLessonFiles(draft, unreadable)
  const extras = await loadMarkdownExtras(getFileText(files, 'lesson.md') ?? '')
  const parsed = parseVariants(files, { ...around, order: 0, extras, embedsImages: true })
  const whole = (one: LoadedLesson): LoadedLesson =>
    applyGuardSetting(hasGuards, {
      ...one,
      problems: [...unreadable, ...unusedWithheld(files), ...one.problems],
      fatal: [...unreadable, ...one.fatal],
    })
  return { ...whole(parsed), ...(parsed.variants && { variants: parsed.variants.map(whole) }), worldOf: world }
}

/** Only a draft of the browser keeps its withheld checks with it. */
const unusedWithheld = (files: Files): SourceProblem[] =>
  Object.keys(files)
    .filter((path) => path.startsWith(`${WITHHELD}/`))
    .map((path) =>
      fileProblem(
        path,
        'grading does not read withheld checks from the lesson’s folder',
        'Move the file to the folder that you pass to `faultline grade --withheld`.',
      ),
    )
