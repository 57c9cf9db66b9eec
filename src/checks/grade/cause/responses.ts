import type { Finding } from '../../../contract/grade.ts'
import { isProvokedRejection } from './failed-calls.ts'
import { ofKind } from './observations.ts'
import { isHandler } from './rejections.ts'
import { createFinding, requestText, getCallStatus, type CauseFinding, type FailureContext } from './failure-context.ts'
import { placeText, type Line } from './learner-sources.ts'

const CONSTANT = /^([A-Z][A-Z\d_]*)(?:: \w+)? = (-?[\d._]+|"[^"]*"|'[^']*'|True|False)\s*(#.*)?$/

/** [G43] The line that made the response, with the condition under which it ran. */
export function diagnoseResponse(scene: FailureContext): CauseFinding | undefined {
  const { call, sources } = scene
  if (!call || scene.tree.some((one) => isProvokedRejection(scene, one))) return undefined
  const observed = scene.observedFor(call).filter(({ seq }) => seq <= (call.outcome?.seq ?? Infinity))
  const exits = ofKind(observed, 'return', 'escape').filter(({ name }) => name !== '<module>')
  const exit =
    exits.findLast((one) => isHandler(scene, one)) ?? exits.find(({ kind }) => kind === 'escape') ?? exits.at(-1)
  if (getCallStatus(call) === 0) {
    const last = ofKind(observed, 'line').at(-1)
    const line = last && sources.at(last)
    if (!line || (exit && isHandler(scene, exit))) return undefined
    const blocks = sources.blocksAround(line).filter(({ text }) => /^\s*while /.test(text))
    const text = `${requestText(call)} got no response. The last line to run was ${placeText(line)}.`
    return withConstants(scene, text, [line, ...blocks], [])
  }
  if (!exit) return undefined
  const end = exit.kind === 'return' ? exit : ofKind(observed, 'raise').find(({ number }) => number === exit.number)
  const line = end && sources.at(end)
  if (!end || !line) return undefined
  const head = isHandler(scene, exit) ? sources.at({ ...exit, line: exit.first }) : undefined
  const isImplicit = end.kind === 'return' && end.value === 'None' && !/^\s*return\b/.test(line.text)
  const how = isImplicit
    ? `\`${exit.name}\` ended at ${placeText(line)} without a \`return\``
    : `${placeText(line)} ${end.kind === 'return' ? `returned \`${end.value}\`` : `raised \`${end.type}\``}`
  // An HTTPException in an `except` clause only translates what a helper has decided.
  const first =
    end.kind === 'raise' ? ofKind(observed, 'raise').find(({ number }) => number === end.context) : undefined
  const origin = first && sources.at(first)
  const decisive = [line, ...(origin ? [origin] : [])].flatMap((one) => [
    one,
    ...sources
      .blocksAround(one)
      .filter(({ text }) => /^\s*(if|elif|except)\b/.test(text))
      .slice(0, 1),
  ])
  const signature = head ? sources.head(head) : []
  const isReturned = end.kind === 'return'
  // The decorator decides the status of what is returned, and the model what gets that far.
  const declared = isReturned && !scene.isStatusWanted ? signature.slice(0, 1) : []
  const fields =
    isReturned && scene.says('422') ? sources.definitions(signature).filter(({ text }) => /^\s/.test(text)) : []
  const text = `For ${requestText(call)}, ${how}${origin ? `, after ${placeText(origin)} had raised \`${first.type}\`` : ''}.`
  const variables = [...end.variables, ...(first?.variables ?? [])]
  return withConstants(scene, text, [...decisive, ...declared, ...fields], variables)
}

/** Constants were set long before, but decide what these lines do. */
function withConstants(
  { sources }: FailureContext,
  text: string,
  lines: Line[],
  variables: Finding['variables'],
): CauseFinding {
  const constants = sources.definitions(lines).flatMap((line): Finding['variables'] => {
    const [, name, value] = CONSTANT.exec(line.text) ?? []
    return name ? [[name, value!]] : []
  })
  return createFinding(text, lines, [...constants, ...variables])
}
