import type { SpawnOptions } from 'node:child_process'

/** Runs a program in the project's folder, and returns its exit code. */
export function run(command: string, args: string[], options?: SpawnOptions): Promise<number>
export function fail(error: unknown): never
