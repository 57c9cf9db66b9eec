import { setTimeout as sleep } from 'node:timers/promises'
import type { Files } from '../../src/contract/files.ts'
import type { BareTab } from './bare-tab.ts'
import { waitUntilIdle } from './browser-load.ts'
import { open, type Helpers } from './take-lesson.ts'

declare const bench: Helpers

/** Seconds. `function` and `line` count from the verdict, and are missing if no such place was found. */
export interface Waits {
  verdict: number
  /** The same, if Check is pressed while a search is under way. */
  interrupting: number
  function: number | null
  line: number | null
}

/** How long (ms) a search has run when the next Check interrupts it. */
const UNDER_WAY = 1000

/** Checks a wrong solution repeatedly, and asks for the line as soon as one of the verdicts is there. */
export async function measureWaits(tab: BareTab, id: string, files: Files, warmsUp: boolean): Promise<Waits> {
  await tab.evaluate(open, id)
  let edits = 0
  const check = (): Promise<number> => tab.evaluate(checkAfterEdit, { files, edit: ++edits })
  // The first Check of a lesson includes its start-up.
  await check()
  // Checks get faster as the page warms up, so one at rest comes before the interrupting one, and one after it.
  const atRest = async (): Promise<number> => {
    await tab.evaluate(stopSearch)
    if (warmsUp) await waitUntilIdle(tab.pid)
    return check()
  }
  const before = await atRest()
  await sleep(UNDER_WAY)
  const interrupting = await check()
  const waits = await tab.evaluate(askForPlace)
  return { verdict: (before + (await atRest())) / 2, interrupting, ...waits }
}

// The functions below run in the page.

/** Each edit is new, so that no result of earlier files applies. Returns the seconds until the verdict. */
async function checkAfterEdit({ files, edit }: { files: Files; edit: number }): Promise<number> {
  const { workspace, checks, lesson } = bench.stores()!
  const edited = Object.entries(files).map(([file, text]) => [
    file,
    file.endsWith('.py') ? `${text as string}# edit ${edit}\n` : text,
  ])
  workspace.getState().applyEdits(Object.fromEntries(edited))
  const begun = performance.now()
  await checks.getState().run()
  if (checks.getState().status !== 'done')
    throw new Error(`${lesson.id} has no verdict: ${checks.getState().failure?.detail}`)
  return (performance.now() - begun) / 1000
}

async function askForPlace(): Promise<Pick<Waits, 'function' | 'line'>> {
  const { checks, ui } = bench.stores()!
  const begun = performance.now()
  const waits: Pick<Waits, 'function' | 'line'> = { function: null, line: null }
  ui.getState().askForHelp(checks.getState().results.find(({ outcome }) => outcome !== 'passed')!.id, 'line')
  await bench.until(() => {
    const { locating } = checks.getState()
    const seconds = (performance.now() - begun) / 1000
    if (locating?.location) waits.function ??= seconds
    if (locating?.location?.places.every(({ lines }) => lines)) waits.line ??= seconds
    return locating?.isOver ?? true
  })
  return waits
}

function stopSearch(): void {
  bench.stores()!.checks.setState({ locating: null })
}
