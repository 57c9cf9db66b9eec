import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { expect, it } from 'vitest'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'

function hashOf(program: string): string {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [
      '--disallow-code-generation-from-strings',
      program,
      'run',
      path.join(ROOT, 'sandbox-templates/fastapi-pair'),
      '--for',
      '2s',
      '--json',
    ],
    { encoding: 'utf8' },
  )
  expect(stdout, stderr).not.toBe('')
  return (JSON.parse(stdout) as { hash: string }).hash
}

it('the command that set-up has bundled does what its sources do', { timeout: 60_000 }, () => {
  expect(hashOf(path.join(CACHE, 'command/main.js'))).toBe(hashOf(path.join(ROOT, 'src/cli/main.ts')))
})
