import type { ChildProcess } from 'node:child_process'

/** Ends a child with this process, however this process ends. */
export function killOnExit(child: ChildProcess): void
