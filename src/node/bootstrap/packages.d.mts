import type { SpawnOptions } from 'node:child_process'
import type { Group } from './package-groups.mjs'

export function ensurePackages(): Promise<void>
export function npm(args: string[]): [command: string, args: string[], options: Pick<SpawnOptions, 'shell'>]
export function askNpm(args: string[], cwd: string): Promise<{ code: number; output: string; errors: string }>
export function installGroup(group: Group): Promise<void>
export function moveInto(from: string, to: string): void
export function stampOf(group: Group): string
