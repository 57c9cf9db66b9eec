import fs from 'node:fs'
import { expect, it } from 'vitest'
import { exec } from './sandbox.ts'

it.each([
  ['parses and joins URLs', 'urls.py'],
  ['assigns connections to requests', 'pools.py'],
])('[P5] the quicker HTTP client %s as the published one does', async (_what, file) => {
  const program = fs.readFileSync(new URL(`./http-client/${file}`, import.meta.url), 'utf8')
  const { stdout, stderr } = await exec(['python', file], { [file]: program })
  expect(stdout + stderr).toBe('the same\n')
})
