import type { ServerIo } from './server.ts'

/** The part of a server's state that remembers which problems it has reported. */
export interface Explained {
  explained?: string[]
}

/** No more are reported in one run of a server, however many queues or queries there are. */
const MAX_EXPLANATIONS = 20

/**
 * Reports a problem the first time that it occurs. A client only gets the real server's refusal, which says nothing of
 * the lab's limits or of the way out.
 */
export function explainOnce(io: ServerIo, state: Explained, code: string, message: string): void {
  const explained = (state.explained ??= [])
  if (explained.length >= MAX_EXPLANATIONS || explained.includes(message)) return
  explained.push(message)
  io.problem(code, message)
}
