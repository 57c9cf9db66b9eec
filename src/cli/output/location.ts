import { locate, type LocateOptions } from '../../checks/locate/locate.ts'
import { isFailure } from '../../contract/check-outcome.ts'
import { getFileText } from '../../contract/files.ts'
import type { CheckResult } from '../../contract/grade.ts'
import { describePlaces, listLocated, type LineRange } from '../../contract/location.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import { escapeControlChars, indent } from '../../lib/terminal-text.ts'
import { readLocator } from '../../node/python-sources.ts'
import { dim, printLine, strong } from './print.ts'
import { Progress } from './search-progress.ts'

/** `--locate`: finds where a change makes the failed checks pass. It prints only the learner's own lines. */
export async function locateFailures(
  runtime: SandboxRuntime,
  options: Pick<LocateOptions, 'request' | 'lesson' | 'world'> & { results: CheckResult[] },
  isQuiet: boolean,
): Promise<LineRange[]> {
  if (!options.results.some(isFailure)) return []
  const progress = new Progress(isQuiet, () => 'Looking for the mistake')
  const engines = async (): Promise<SandboxRuntime[]> => {
    progress.tick()
    return [runtime]
  }
  const found = await locate({ ...options, program: await readLocator(), engines, now: () => performance.now() })
  progress.clear()
  if (isQuiet) return listLocated(found?.places ?? [])
  if (found === null) {
    printLine(dim('The mistake was not located: none of the code changes tried makes the failed checks pass.'))
    return []
  }
  printLine(strong(escapeControlChars(describePlaces(found.places, found.checks.length))))
  for (const { file, from, to } of found.places.flatMap(({ target, lines }) =>
    lines ? [{ ...target, ...lines }] : [],
  )) {
    const lines = getFileText(options.request.run.files, file)!.split(/\r\n?|\n/)
    for (let line = from; line <= to; line++)
      printLine(indent(escapeControlChars(`${file}:${line} | ${lines[line - 1]}`), '    '))
  }
  const titles = found.checks.map((id) => options.results.find((one) => one.id === id)!.title)
  printLine(dim(indent(titles.map(escapeControlChars).join('\n'), '    - ')))
  return listLocated(found.places)
}
