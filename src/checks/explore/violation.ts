import type { Violation } from '../../contract/swarm.ts'

export type { Violation }

export const signatureOf = ({ rule, subject }: Violation): string => `${rule}: ${subject}`
