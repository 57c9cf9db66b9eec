import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Ended } from '../cli/faultline.ts'

/** With --as-is, because other tests use dist/ meanwhile. */
export async function bench(signal: AbortSignal, ...args: string[]): Promise<Ended> {
  const env = { ...process.env, NODE_ENV: undefined }
  const child = spawn(process.execPath, ['bench/main.ts', ...args, '--as-is'], { cwd: ROOT, env, signal })
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  return { code: child.exitCode, stdout, stderr }
}
