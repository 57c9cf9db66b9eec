import { ofKind } from './observations.ts'
import { extractTracebacks } from './printed-tracebacks.ts'
import { isHandler } from './rejections.ts'
import {
  createFinding,
  belongsToCall,
  getEventOrigin,
  getCallStatus,
  type CauseFinding,
  type FailureContext,
} from './failure-context.ts'
import { placeText, type Line } from './learner-sources.ts'

const MAX_QUOTE_LENGTH = 300
/** These may come from a slow or failing service, which is what many lessons are about. */
export const NETWORK_EXCEPTIONS = /Timeout|Connect|Protocol|ReadError|WriteError|Integrity/

export const extractExceptionType = (exception: string): string => /^[\w.]*/.exec(exception)![0].split('.').at(-1)!

export const quoteAsCode = (text: string): string =>
  `\`${(text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH - 1)}\u2026` : text).replaceAll('`', "'")}\``

/** The learner's lines among an exception's frames. A middleware only lets it pass. */
export const findLearnerLines = (
  { sources }: FailureContext,
  process: string,
  frames: { file: string; line: number }[],
): Line[] =>
  frames
    .flatMap((frame) => sources.at({ ...frame, process }) ?? [])
    .filter(({ text }) => !/\bawait call_next\(request\)\s*$/.test(text))

/** [G41] A server error whose exception has passed none of the learner's lines, with the line that led to it. */
export function diagnoseLibraryException(scene: FailureContext): CauseFinding | undefined {
  const { sources } = scene
  const printed = extractTracebacks(scene.log)
  for (const { event, exception, callStack } of printed) {
    const [origin, type] = [getEventOrigin(event), extractExceptionType(exception)]
    if (callStack || type === 'ResponseValidationError' || !scene.concerns(origin)) continue
    const call = scene.calls.find((one) => belongsToCall(one, origin)) ?? scene.call
    // A group of exceptions prints several tracebacks at once.
    const frames = printed.filter((one) => one.event === event).flatMap((one) => one.frames)
    if (!call || getCallStatus(call) !== 500 || findLearnerLines(scene, event.process, frames).length > 0) continue
    const observed = scene.observedFor(call).filter(({ seq }) => seq <= event.seq)
    const exits = ofKind(observed, 'return', 'escape').filter(({ name }) => name !== '<module>')
    const exit = exits.findLast((one) => isHandler(scene, one)) ?? exits[0]
    const end = exit?.kind === 'escape' ? ofKind(observed, 'raise').find(({ number }) => number === exit.number) : exit
    const line = end && sources.at(end)
    const lines = line ? sources.statement(line) : []
    const what = end?.kind === 'raise' ? `raised \`${end.type}\`` : 'returned'
    const after = line ? `, after ${placeText(line)} ${what}` : ''
    const text = `${sources.serviceOf(event.process)} raised an exception in a library${after}: ${quoteAsCode(exception)}`
    const isWrong = lines.some((one) => sources.isNew(one)) && !NETWORK_EXCEPTIONS.test(type)
    return { ...createFinding(text, lines, end?.variables), ...(isWrong && { mistake: `${type} ${placeText(line!)}` }) }
  }
  return undefined
}

/** [G41] An exception that `logging` has caught in its own code, and printed instead of the entry. */
export function diagnoseLoggingError(scene: FailureContext): CauseFinding | undefined {
  const { sources } = scene
  for (const { event, exception, frames, callStack } of extractTracebacks(scene.log)) {
    const line = findLearnerLines(scene, event.process, callStack ?? []).at(-1)
    if (!line || findLearnerLines(scene, event.process, frames).length > 0) continue
    // Unless the entry's arguments do not fit its text, the call is as good as any other.
    const setUp = /format string|string formatting|format: /.test(exception)
      ? []
      : sources.written((text) => /\.(setFormatter|addFilter)\(|\bFormatter\(|basicConfig\(/.test(text)).slice(0, 3)
    const lines = [...setUp, ...sources.statement(line)]
    const text = `${sources.serviceOf(event.process)} could not write the log entry at ${placeText(line)}: ${quoteAsCode(exception)}`
    const wrong = lines.find((one) => sources.isNew(one))
    return { ...createFinding(text, lines), ...(wrong && { mistake: `logging ${placeText(wrong)}` }) }
  }
  return undefined
}

/** [G41] What Lambda has reported about a function that it could not load or run. */
export function diagnosePlatformError(scene: FailureContext): CauseFinding | undefined {
  const { sources } = scene
  const end = scene.events('function.end').find((one) => one.error?.startsWith('Runtime.') && scene.isMeanwhile(one))
  if (!end?.error) return undefined
  const [, missing] = /'(\w+)' missing on module/.exec(end.error) ?? []
  const isLoading = /^Runtime\.(HandlerNotFound|ImportModuleError|UserCodeSyntaxError)/.test(end.error)
  const raised = ofKind(scene.observations, 'raise').findLast((one) => one.process === end.environment)
  const lines = missing
    ? sources.written((text) => /^\S/.test(text) && text.includes(missing)).slice(0, 3)
    : [isLoading && raised ? sources.at(raised) : undefined]
  const text = `Lambda could not ${isLoading ? 'load' : 'run'} ${sources.serviceOf(end.process)}: ${quoteAsCode(end.error)}`
  return {
    ...createFinding(text, lines),
    ...(isLoading && { mistake: `function ${end.process} ${extractExceptionType(end.error)}` }),
  }
}
