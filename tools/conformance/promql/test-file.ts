import { parsePromDuration } from '../../../src/protocols/promql/literals.ts'

/** A further condition of a case, in addition to its result. `text`: the whole message; `pattern`: a part of it. */
export interface Expectation {
  what: 'fail' | 'warn' | 'info' | 'no_warn' | 'no_info' | 'ordered' | 'string'
  text?: string
  pattern?: string
}

export interface LoadCommand {
  type: 'load'
  line: number
  step: number
  series: string[]
  withHistograms: boolean
}
/** An instant query has the same start and end, and no step. */
export interface EvalCommand {
  type: 'eval'
  line: number
  expression: string
  start: number
  end: number
  step: number | null
  expectations: Expectation[]
  results: string[]
}
export type Command = LoadCommand | EvalCommand | { type: 'clear'; line: number }

const LOAD = /^load(?<nhcb>_with_nhcb)?\s+(?<step>\S+)$/
const EVAL =
  /^eval(?:_(?<old>fail|warn|info|ordered))?\s+(?:instant\s+at\s+(?<at>\S+)|range\s+from\s+(?<start>\S+)\s+to\s+(?<end>\S+)\s+step\s+(?<step>\S+))\s+(?<expression>.+)$/
const EXPECT =
  /^expect\s+(?<what>fail|warn|info|no_warn|no_info|ordered|string)(?:\s+msg:\s*(?<text>.*)|\s+regex:\s*(?<pattern>.*)|\s+(?<value>.*))?$/

/**
 * Reads a file in Prometheus' test language. Source:
 * https://github.com/prometheus/prometheus/blob/main/promql/promqltest/README.md
 */
export function readTestFile(text: string, file: string): Command[] {
  const lines = text.split(/\r?\n/).map((one, i) => ({ text: one.trim().replace(/^#.*/, ''), line: i + 1 }))
  const commands: Command[] = []
  let open: LoadCommand | EvalCommand | null = null
  for (const { text: content, line } of lines) {
    if (content === '') open = null
    else if (open) take(open, content)
    else {
      const command = begin(content, line)
      if (!command) throw new Error(`${file}:${line}: ${content} is no command: write load, eval or clear`)
      commands.push(command)
      open = command.type === 'clear' ? null : command
    }
  }
  return commands
}

function begin(text: string, line: number): Command | null {
  if (text === 'clear') return { type: 'clear', line }
  const load = LOAD.exec(text)?.groups
  if (load)
    return { type: 'load', line, step: timeIn(load['step']!), series: [], withHistograms: load['nhcb'] !== undefined }
  const found = EVAL.exec(text)?.groups
  if (!found) return null
  const { old, at, start, end, step, expression } = found
  return {
    type: 'eval',
    line,
    expression: expression!,
    start: timeIn(start ?? at!),
    end: timeIn(end ?? at!),
    step: step === undefined ? null : timeIn(step),
    expectations: old === undefined ? [] : [{ what: old as Expectation['what'] }],
    results: [],
  }
}

function take(command: LoadCommand | EvalCommand, text: string): void {
  const expected = EXPECT.exec(text)?.groups
  if (command.type === 'load') command.series.push(text)
  else if (expected) {
    const { what, text: message, pattern, value } = expected
    command.expectations.push({
      what: what as Expectation['what'],
      ...((message ?? value) ? { text: message ?? value! } : {}),
      ...(pattern ? { pattern } : {}),
    })
  } else command.results.push(text)
}

const timeIn = (text: string): number => parsePromDuration(text) ?? Number(text) * 1000
