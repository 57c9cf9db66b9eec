import fs from 'node:fs'
import { fullName } from '../../course/lesson/lesson-names.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { didYouMean, findLesson, openCourse, toLessonLocation, type LessonLocation } from '../../node/find-lessons.ts'
import { TRAITS, type Platform } from './platforms.ts'

export interface AutograderOptions {
  autograder: Platform
  lesson?: string
  withheld?: string
  downloadFrom?: string
  out?: string
}

const EXAMPLE = 'https://github.com/ORG/REPO/releases/download/faultline'

/** Refuses options that do not suit the platform. */
export function checkOptions({ autograder, withheld, downloadFrom }: AutograderOptions): void {
  const { name, exposure } = TRAITS[autograder]
  if (exposure !== null && withheld !== undefined) {
    throw new UsageError(
      `--withheld cannot be used for ${name}: learners could read the checks and seeds, because ` +
        `${exposure}. Build without it, and grade the clones afterwards with faultline grade --withheld.`,
    )
  }
  if (autograder === 'gradescope') {
    if (downloadFrom === undefined) return
    throw new UsageError("Gradescope's zip already contains Faultline. Leave out --download-from.")
  }
  if (downloadFrom === undefined) {
    throw new UsageError(
      `Faultline is too large to commit, so ${name} has to download it. Say where you will ` +
        'publish the file that this command writes, such as in a release of a public repository: ' +
        `--download-from ${EXAMPLE}`,
    )
  }
  const url = URL.parse(downloadFrom)
  if (url === null || !/^https?:$/.test(url.protocol) || /\.(tgz|gz|zip)$/.test(url.pathname)) {
    throw new UsageError(
      `--download-from takes the web address of a folder, such as ${EXAMPLE}. ` + "The file's name is added to it.",
    )
  }
  if (url.username + url.password + url.search + url.hash !== '') {
    throw new UsageError(
      'learners can read the address in --download-from, so it must work without a login or a ' +
        'token. Leave out the user name, the password, and everything from ? or # on.',
    )
  }
}

/** The address of a file in the folder of --download-from. A release's own page stands for the folder of its files. */
export const downloadUrl = (folder: string, file: string): string =>
  `${new URL(folder).href.replace(/\/+$/, '').replace(/\/releases\/tag\//, '/releases/download/')}/${file}`

/** Finds the lesson, which may be given by its path or its name. A course of one lesson needs neither. */
export function resolveLessonOption(courseDir: string, given: string | undefined): LessonLocation {
  const found = findLesson(given ?? courseDir, courseDir)
  if (found !== null) return found
  const course = fs.existsSync(courseDir) ? openCourse(courseDir) : null
  const [first, second] = course?.lessons ?? []
  if (!course || !first) throw new UsageError(`${courseDir} has no lessons. Pass the lesson's folder with --lesson.`)
  const example = first.isBuiltIn ? fullName(first) : first.folder
  if (given !== undefined) {
    const help = didYouMean(given, courseDir).trim() || `Pass a name such as ${example}.`
    throw new UsageError(`there is no lesson ${given}. ${help}`)
  }
  if (second) throw new UsageError(`an autograder grades one lesson. Choose it with --lesson ${example}`)
  return toLessonLocation(course, first)
}
