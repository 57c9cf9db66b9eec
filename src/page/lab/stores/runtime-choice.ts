import type { Lesson, RuntimeKind } from '../../shared/stores/contract.ts'

/** Where labs run: in this page, in a WebContainer, or in the program at this address on the learner's computer. */
export type RuntimeChoice = RuntimeKind | `ws://${string}`

/** The learner's choice (settings.ts). */
export interface Choice {
  runtime: 'lesson' | 'host' | RuntimeKind
  hosts: readonly string[]
}

/** Returns the place that the learner has chosen. Without a choice, the lesson decides; its default is this page. */
export function resolveRuntimeChoice({ runtime, hosts }: Choice, lesson: Pick<Lesson, 'runtime'>): RuntimeChoice {
  if (runtime === 'lesson') return lesson.runtime ?? 'local'
  return runtime === 'host' ? ((hosts.at(-1) as RuntimeChoice | undefined) ?? 'local') : runtime
}
