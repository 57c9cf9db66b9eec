import type { Files } from '../../contract/files.ts'
import { selectServiceFiles } from '../../contract/folder.ts'
import type { Lab } from '../../contract/lab.ts'
import { gradedFiles, gradedLab, isReserved } from '../../contract/learner-files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { detectVariant } from '../../contract/lesson-variants.ts'
import { withCurrentStarter } from '../../course/lesson/current-starter.ts'
import type { LessonOnDisk } from '../../course/lesson/load.ts'
import { explainReservedFiles } from '../../grading/exported-files.ts'
import { withUtf16Decoded } from '../../grading/intake/utf16-sources.ts'
import { readLab } from '../../lab/read-lab.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { withPackagesOrWarn } from '../../node/packages/provide-packages.ts'
import { buildProject } from '../../node/read-folder.ts'

/** Returns a learner's project in `dir` as its lesson grades it, and the variant of the lesson that it belongs to. */
export async function readLessonProject(
  loaded: LessonOnDisk,
  dir: string,
  handedIn: Files,
): Promise<{ lesson: Lesson; files: Files; lab: Lab }> {
  const variants = loaded.variants?.map((one) => one.lesson)
  const lesson = variants ? variants[detectVariant(variants, handedIn)]! : loaded.lesson
  const own = withCurrentStarter({ ...loaded, lesson }, selectServiceFiles(withUtf16Decoded(handedIn)))
  const graded = gradedFiles(lesson, own)
  const { lab, files } = buildProject(dir, graded.files)
  const putBack = graded.putBack.filter((path) => !isReserved(lesson, path))
  for (const note of explainReservedFiles(lesson, own)) process.stderr.write(`${escapeControlChars(note)}\n`)
  if (putBack.length > 0)
    process.stderr.write(
      `Graded with the lesson's own version of ${putBack.length === 1 ? 'this file' : 'these files'}, which you were not asked to change: ${putBack.map(escapeControlChars).join(', ')}\n`,
    )
  return {
    lesson,
    files,
    lab: await withPackagesOrWarn(loaded.folder, files, gradedLab(lesson, lab, readLab(own).lab)),
  }
}
