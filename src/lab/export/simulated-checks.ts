import { selectTextFiles, type Files } from '../../contract/files.ts'
import { hasPromise } from '../../contract/promises.ts'

/** What python/native always skips. It also skips long waits and most faults, which only a run can tell. */
const NEEDS: [call: RegExp, what: string][] = [
  [/\btraffic\.run\(/, 'generated traffic'],
  [/\blab\.failure_points\(/, 'failure points'],
  [/\blab\.crash_points\(/, 'crash points'],
  [/\blab\.every_order\(/, 'every order of events'],
  [/\blab\.random_faults\(/, 'random faults'],
]

/** Says in Markdown which checks need the simulation; '' if their source does not show any. */
export function describeSimulatedChecks(checks: Files): string {
  const sources = Object.entries(selectTextFiles(checks))
  const items = [
    ...sources
      .flatMap(([, text]) => text.split(/^def /m))
      .flatMap((body) => {
        const [name, need] = [/^test\w*/.exec(body)?.[0], NEEDS.find(([call]) => call.test(body))]
        return name && need ? [`- \`${name}\` (${need[1]})`] : []
      }),
    ...sources.filter(([, text]) => hasPromise(text)).map(([file]) => `- the promises in \`${file}\``),
  ]
  return items.length === 0
    ? ''
    : `These always need the simulation, so only Faultline runs them:\n\n${items.join('\n')}`
}
