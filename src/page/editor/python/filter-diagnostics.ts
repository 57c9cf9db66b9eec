import type { Diagnostic, Range } from './protocol.ts'

/**
 * Whether a diagnostic helps a learner. `json.loads(message.value)` is correct as long as there is a value. Warning
 * that it might be None is for stricter tools. And the modules that protoc generates exist only in the running lab.
 * `text` is that of the diagnostic's file.
 */
export const isHelpful = ({ code, message, range }: Diagnostic, text: string): boolean =>
  !(code === 'reportArgumentType' && /^Argument of type ".*\| None"/.test(message)) &&
  !(code === 'reportMissingImports' && /_pb2(_grpc)?"/.test(message)) &&
  !(code === 'reportCallIssue' && /^Arguments? missing/.test(message) && readsEnvironment(text, range))

/** Whether the range calls a class of pydantic-settings, which takes missing arguments from the environment. */
function readsEnvironment(text: string, { start }: Range): boolean {
  const name = /^\w+(?=\()/.exec(text.split('\n')[start.line]?.slice(start.character) ?? '')?.[0]
  if (name === undefined) return false
  // Such a class is often imported from a module of its own.
  return name.endsWith('Settings') || new RegExp(`^class ${name}\\(.*\\bBaseSettings\\b`, 'm').test(text)
}
