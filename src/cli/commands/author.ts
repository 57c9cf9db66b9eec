import { realpathSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { ARCHIVE } from '../../contract/edition.ts'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { LESSON_FILE_OF_1_0 } from '../../course/lesson/archive/restore.ts'
import { isFile } from '../../course/lesson/lesson-folders.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { CHECK_RESULTS, resultCache, trimCache } from '../../node/authoring/result-cache.ts'
import { OK } from '../../node/errors.ts'
import { didYouMean, findLesson, isReadOnlyLesson } from '../../node/find-lessons.ts'
import { untilInterrupted } from '../../node/interrupt.ts'
import { SandboxPool } from '../../node/sandbox/pool.ts'
import { checkingVersion } from '../../node/versions.ts'
import { watchFolder } from '../../node/watch.ts'
import { pageForAnyCourse } from '../../publish/site/built-page.ts'
import { serve } from '../../publish/site/serve.ts'
import { printResults } from '../author/print-results.ts'
import { AuthorSession } from '../author/session.ts'
import { LiveSite } from '../author/site.ts'
import { openInBrowser } from '../open/browser.ts'
import { serveFolder } from '../open/served-folder.ts'
import { ensureFolderToken } from '../open/token.ts'
import { dim, printLine, strong } from '../output/print.ts'

export interface AuthorCommand {
  port: number
  browser: boolean
  jobs?: number
}

/** Each interpreter takes a few hundred megabytes, and the page beside them has its own. */
const MAX_JOBS = 4
/** Milliseconds to wait for further changes: editors write in several steps, and an author may save several files. */
const QUIET = 200

/** Files of a lesson that only commands write. */
const GENERATED = [ARCHIVE, LESSON_FILE_OF_1_0, PACKAGE_LOCK]

/** [AU23] `faultline author LESSON`: opens the page's editor on the lesson's folder, and checks it after each save. */
export async function authorCommand(given: string, { port, browser, jobs }: AuthorCommand): Promise<number> {
  const place = findLesson(given)
  if (place === null)
    throw new UsageError(
      `${given} is not a lesson: there is no lesson.md in it. ${didYouMean(given)}To create one: npx faultline new lesson PART "Title"`,
    )
  const dir = place.folder
  const { page, image } = await pageForAnyCourse()
  const pool = new SandboxPool(jobs ?? Math.min(MAX_JOBS, availableParallelism()))
  const isReadOnly = isReadOnlyLesson(place)
  const site = new LiveSite(page)
  const cache = resultCache(CHECK_RESULTS, await checkingVersion())
  const folder = serveFolder(dir, ensureFolderToken, { command: 'author', keptOut: GENERATED, isReadOnly })
  const session = new AuthorSession(place, {
    pool,
    cache,
    read: async () => (await folder.read()).files,
    onContext: (context) => folder.announce('context', context),
    onSite: (course) => site.show(course),
    onResults(results) {
      folder.announce('results', results)
      if (results.status !== 'running') printResults(dir, results)
    },
  })
  const running = await serve({
    root: [page, path.dirname(image)],
    port,
    before: (request, response) => folder.answer(request, response) || site.answer(request, response),
  })
  const address = `${running.url}?folder=${folder.token}#/write/folder`
  const saving = isReadOnly
    ? 'This lesson is built in, so it is read-only.'
    : 'Edits in the page are saved to the folder.'
  printLine(
    `\n  ${path.basename(path.resolve(dir))} is at ${strong(address)}\n  ${dim(`${saving} Each save reruns the checks that it may affect. Press Ctrl-C to stop.`)}\n`,
  )
  if (browser) openInBrowser(address)
  const change = (): void => void session.change()
  const stop = watchFolder(place.chosenBy ?? watched(realpathSync(dir)), QUIET, change, (error) =>
    process.stderr.write(`The folder cannot be watched: ${getErrorMessage(error)}\n`),
  )
  change()
  await untilInterrupted()
  stop()
  session.stop()
  pool.dispose()
  folder.close()
  await running.close()
  trimCache(CHECK_RESULTS)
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
