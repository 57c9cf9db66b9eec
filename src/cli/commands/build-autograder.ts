import path from 'node:path'
import { megabytes } from '../../node/system/files.ts'
import { hasProgram } from '../../contract/lab.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { computePointScale } from '../../publish/autograder/classroom50.ts'
import { collectAutograderContents } from '../../publish/autograder/contents.ts'
import { graderPackage } from '../../publish/autograder/grader-package.ts'
import { instructions } from '../../publish/autograder/instructions.ts'
import { assertReplaceableOutput, writeAutograder } from '../../publish/autograder/layout.ts'
import {
  checkOptions,
  downloadUrl,
  resolveLessonOption,
  type AutograderOptions,
} from '../../publish/autograder/options.ts'
import { TRAITS } from '../../publish/autograder/platforms.ts'
import { verifySolutionPasses } from '../../publish/autograder/verify-solution.ts'
import { OK } from '../../node/errors.ts'
import { printLine } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { lockOutput } from '../../node/output/lock.ts'

/** `faultline build --autograder PLATFORM`: builds what a platform needs to grade the submissions for one lesson. */
export async function buildAutograderCommand(course: string, options: AutograderOptions): Promise<number> {
  checkOptions(options)
  const { autograder: platform, withheld, downloadFrom } = options
  const place = resolveLessonOption(course, options.lesson)
  const out =
    options.out ?? `${path.basename(path.resolve(place.folder))}-${platform}${platform === 'gradescope' ? '.zip' : ''}`
  using _lock = lockOutput(out)
  assertReplaceableOutput(platform, out)
  const contents = await collectAutograderContents(place, platform, withheld)
  const { loaded, files, minutes, packageLists } = contents
  // A drill or an exam has no solution to submit.
  const solved = loaded.lesson.sitting ? null : await verifySolutionPasses(contents)
  const pointsMax = solved?.pointsMax ?? loaded.lesson.points
  if (solved) printLine(`The solution gets ${solved.points} of ${pointsMax} points.`)
  const worths = solved?.checks.map(({ points, cost }) => cost ?? points) ?? []
  const manifest = { ...contents.manifest, scale: platform === 'classroom50' ? computePointScale(worths) : 1 }
  const grader = await graderPackage()
  const url = downloadFrom === undefined ? '' : downloadUrl(downloadFrom, grader.name)
  writeAutograder({ manifest, files, starter: loaded.lesson.start, grader, url }, path.resolve(out))
  printLine(
    `${escapeControlChars(manifest.title)}, for ${TRAITS[platform].name}: ${out}, ${megabytes(grader.bytes.length)}.\n`,
  )
  printLine(
    instructions({
      manifest,
      out,
      file: grader.name,
      url,
      minutes,
      gigabytes: gigabytesFor(loaded),
      pointsMax,
      packageLists,
      variants: loaded.variants?.length ?? 1,
      isWithheld: withheld !== undefined,
    }),
  )
  return OK
}

/** The memory to ask for. docs/teaching/LMS.md has the measurements. */
const gigabytesFor = ({ lesson, lab }: LoadedLesson): number =>
  lesson.sitting || lab!.services.length > 2 || !lab!.services.every(hasProgram) ? 3 : 1.5
