import { explainOnce } from '../../explain-once.ts'
import type { OperationContext } from './service.ts'
import type { Lineage } from './sqs/types.ts'

/**
 * Lambda's detection of recursive loops. A trace header counts how often each function has run in a chain of messages,
 * and boto3 passes it on. A lab sends the header only to functions that it has seen in a cycle. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/invocation-recursion.html
 */
const MAX_RECURSIVE_RUNS = 16

type Inside = Pick<OperationContext, 'io' | 'state'>

/** The lineage of what a call sends; undefined unless the caller is a function. */
export function readLineage({ state, from, trace = '' }: OperationContext): Lineage | undefined {
  const sender = from.replace(/-\d+$/, '')
  if (!Object.hasOwn(state.functions, sender)) return undefined
  const counted = [...(/Lineage=([^;]*)/.exec(trace)?.[1] ?? '').matchAll(/([^:,]+):(\d+)/g)]
  return { sender, runs: counted.length > 0 ? counted.map(([, name, count]) => [name!, Number(count)]) : [[sender, 1]] }
}

/** Whether Lambda refuses to run a function once more in this chain. If so, the lab says why. */
export function isStopped({ io, state }: Inside, name: string, lineage: Lineage | undefined): boolean {
  if (state.functions[name]?.allowsLoops || (new Map(lineage?.runs).get(name) ?? 0) < MAX_RECURSIVE_RUNS) return false
  explainOnce(
    io,
    state,
    'aws',
    `Lambda has stopped a recursive loop: ${name} has run ${MAX_RECURSIVE_RUNS} times in one chain of messages. If the loop is intended, give the function \`RecursiveLoop: Allow\`.`,
  )
  return true
}

/** The headers with which a function is called for messages of these lineages. */
export function lineageHeaders(
  { state: { triggered } }: Inside,
  name: string,
  given: readonly (Lineage | undefined)[],
): Record<string, string> {
  const lineages = given.filter((one) => one !== undefined)
  for (const { sender } of lineages) triggered.set(sender, (triggered.get(sender) ?? new Set<string>()).add(name))
  const reached = new Set([name])
  for (const one of reached) for (const next of triggered.get(one) ?? []) reached.add(next)
  const looping = lineages.filter(({ sender }) => reached.has(sender))
  if (looping.length === 0) return {}
  const runs = new Map<string, number>()
  for (const [one, count] of looping.flatMap((lineage) => lineage.runs))
    runs.set(one, Math.max(count, runs.get(one) ?? 0))
  runs.set(name, (runs.get(name) ?? 0) + 1)
  return { 'X-Amzn-Trace-Id': `Lineage=${[...runs].map(([one, count]) => `${one}:${count}`).join(',')}` }
}
