/**
 * Tracks which lines belong to one Python traceback: the frames, the line that names the exception, indented lines
 * after it, and further tracebacks of a chain.
 * `frames`: within the frames. `named`: after the line that names the exception. `gap`: after an empty line behind
 * that. `chain`: after the sentence that announces the next traceback.
 */
export type Traceback = 'frames' | 'named' | 'gap' | 'chain'

const OPENING = /^(\s*[+|]\s*)?(Exception Group )?Traceback \(most recent call last\):$/
const CHAINED = /^(During handling of the above exception|The above exception was the direct cause)/
/** Lambda names the exception before its frames. What follows them is the end of the request. */
const OF_LAMBDA = /^(START|END|REPORT) RequestId: /

export const opensTraceback = (line: string): boolean => OPENING.test(line)
export const isExceptionChainLine = (line: string): boolean => CHAINED.test(line)

/** Returns the state after this line, or null if the line is not part of the traceback. */
export function continueTraceback(state: Traceback, line: string): Traceback | null {
  if (opensTraceback(line)) return state === 'chain' ? 'frames' : null
  if (CHAINED.test(line)) return 'chain'
  if (line.trim() === '') return state === 'named' ? 'gap' : state
  if (/^\s/.test(line)) return state === 'gap' ? null : state
  return state === 'frames' && !OF_LAMBDA.test(line) ? 'named' : null
}
