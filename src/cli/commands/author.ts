import { availableParallelism } from 'node:os'
import path from 'node:path'
import { isFile } from '../../course/lesson/lesson-folders.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { plural } from '../../lib/plural.ts'
import { serve } from '../../publish/site/serve.ts'
import { AuthorServer } from '../author/serve.ts'
import { AuthorSession } from '../author/session.ts'
import type { AuthorState } from '../author/state.ts'
import { SandboxPool } from '../../node/sandbox/pool.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { didYouMean, findLesson } from '../../node/find-lessons.ts'
import { untilInterrupted } from '../../node/interrupt.ts'
import { openInBrowser } from '../open/browser.ts'
import { dim, mark, printLine, strong } from '../output/print.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import { pageForAnyCourse } from '../../publish/site/built-page.ts'
import { watchFolder } from '../../node/watch.ts'

export interface AuthorCommand {
  port: number
  browser: boolean
  jobs?: number
}

/** Each interpreter takes a few hundred megabytes, and the page beside them has its own. */
const MAX_JOBS = 4
/** Milliseconds to wait for further changes: editors write in several steps, and an author may save several files. */
const QUIET = 200

/** `faultline author LESSON`: shows the lesson's page and its verdicts, and updates both after each save. */
export async function authorCommand(given: string, { port, browser, jobs }: AuthorCommand): Promise<number> {
  const place = findLesson(given)
  if (place === null)
    throw new UsageError(
      `${given} is not a lesson: there is no lesson.md in it. ${didYouMean(given)}To create one: npx faultline new lesson PART "Title"`,
    )
  const dir = place.folder
  const { page, image } = await pageForAnyCourse()
  const pool = new SandboxPool(jobs ?? Math.min(MAX_JOBS, availableParallelism()))
  const session = new AuthorSession(place, pool, (state) => {
    server.show(state, session.course)
    if (!state.isChecking) sayState(state)
  })
  const server = new AuthorServer(page, session.state)
  const running = await serve({ root: [page, path.dirname(image)], port, before: server.answer })
  const address = `${running.url}author`
  printLine(
    `\n  ${path.basename(path.resolve(dir))} is at ${strong(address)}\n  ${dim('Saving a file reruns the checks that it may affect. Press Ctrl-C to stop.')}\n`,
  )
  if (browser) openInBrowser(address)
  const change = (): void => void session.change()
  const stop = watchFolder(place.chosenBy ?? watched(dir), QUIET, change, (error) =>
    process.stderr.write(`The folder cannot be watched: ${getErrorMessage(error)}\n`),
  )
  change()
  await untilInterrupted()
  stop()
  pool.dispose()
  server.close()
  await running.close()
  return OK
}

/**
 * Returns the folder to watch: the whole course, because the page also shows its glossary and name, or only the lesson
 * if it is not in a course.
 */
const watched = (dir: string): string =>
  ['module.yaml', '../course.yaml'].some((name) => isFile(path.join(dir, '..', name)))
    ? path.resolve(dir, '..', '..')
    : path.resolve(dir)

function sayState({ broken, variants, ran }: AuthorState): void {
  const wrong = variants.filter(({ ok }) => !ok)
  for (const text of broken) printLine(`${mark(false)} ${indent(escapeControlChars(text), '  ').trimStart()}`)
  for (const { kind, name, problems } of wrong)
    printLine(`${mark(false)} ${kind === 'mutant' ? `mutant ${name}` : kind}: ${escapeControlChars(problems[0] ?? '')}`)
  if (broken.length + wrong.length === 0)
    printLine(
      `${mark(true)} ${plural(variants.length, 'variant')}: everything as expected ${dim(`(${plural(ran, 'check')} run)`)}`,
    )
}
