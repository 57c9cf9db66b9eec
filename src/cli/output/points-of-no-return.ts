import type { CheckRequest, CheckResult } from '../../contract/grade.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import type { PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { plural } from '../../lib/plural.ts'
import { pointOfNoReturnText, withCrashLines } from '../../views/reducers/point-of-no-return.ts'
import { dim, printLine, strong } from './print.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import { Progress } from './search-progress.ts'
import { isNotStarted } from '../../authoring/service-log.ts'

interface Bisected {
  check: CheckResult
  found: PointOfNoReturn
}

/** `--bisect`: finds the point of no return of each failed check, on the first seed that fails it. */
export async function bisectFailures(
  runtime: SandboxRuntime,
  request: CheckRequest,
  results: readonly CheckResult[],
  world: OutsideWorld | null,
  isQuiet: boolean,
): Promise<Bisected[]> {
  const failed = results.filter((result) => result.outcome === 'failed' && !isNotStarted(result))
  const bisected: Bisected[] = []
  let tries = 0
  const progress = new Progress(isQuiet, () => `Looking for the point of no return: ${plural(tries, 'run')}`)
  for (const check of new Map(failed.toReversed().map((result) => [result.id, result])).values()) {
    const searched = await runtime.bisect(
      { request, id: check.id, seed: check.seed },
      {
        tried: () => {
          tries++
          progress.tick()
        },
      },
      world ?? undefined,
    )
    progress.clear()
    if (searched === null) continue
    const found = withCrashLines(searched, check.cause?.crash)
    bisected.push({ check, found })
    if (!isQuiet) printPointOfNoReturn(`${check.title} (seed ${check.seed})`, found)
  }
  return bisected
}

export function printPointOfNoReturn(title: string, found: PointOfNoReturn): void {
  printLine(`${strong('Point of no return')} ${dim(escapeControlChars(title))}`)
  printLine(indent(escapeControlChars(pointOfNoReturnText(found)), '    '))
}

/** Returns the result in the form of --json. */
export function pointOfNoReturnJson(found: PointOfNoReturn) {
  const { outcome, moment, remedy, runs, isWhole } = found
  return {
    outcome,
    text: pointOfNoReturnText(found),
    t_s: moment === null ? null : moment.t / 1e9,
    seq: moment?.event.seq ?? null,
    event: moment?.event ?? null,
    remedy,
    runs,
    whole: isWhole,
  }
}
