import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { checkNode } from '../../src/node/bootstrap/node.mjs'
import { ROOT } from '../../src/node/system/paths.ts'
import { tempFolder } from './temp.ts'

describe('what a machine needs', () => {
  it('is Node 26 or later', () => {
    expect(() => checkNode('24.16.0')).toThrow(/Node 26 or later, and this is 24\.16\.0.*nodejs\.org/)
    for (const version of ['26.0.0', '100.1.0']) checkNode(version)
  })

  it('is Python 3.9 or later, and the message says how to get or name it', () => {
    const script =
      'import { findPython } from "./src/node/bootstrap/python.mjs"; try { console.log(findPython()) } catch (e) { console.log(e.message) }'
    const run = (env: Record<string, string>) =>
      spawnSync(process.execPath, ['--input-type=module', '-e', script], { cwd: ROOT, env, encoding: 'utf8' }).stdout
    expect(run({ PATH: '' })).toMatch(/Python 3\.9 or later was not found\..*PYTHON=/s)
    const old = tempFolder({ python3: '#!/bin/sh\necho 3.8\n' })
    fs.chmodSync(path.join(old, 'python3'), 0o755)
    expect(run({ PATH: `${old}:/bin` })).toContain('(python3 is 3.8)')
  })
})

describe('the faultline command', () => {
  const faultline = (...args: string[]) =>
    spawnSync(process.execPath, [path.join(ROOT, 'bin', 'faultline.mjs'), ...args], {
      cwd: tempFolder(),
      encoding: 'utf8',
    })

  it('hands its arguments, its folder and its exit code through', () => {
    const help = faultline('--help')
    expect([help.status, help.stdout]).toEqual([0, expect.stringContaining('Usage: faultline')])
    const unknown = faultline('no-such-command')
    expect(unknown.status).not.toBe(0)
    expect([unknown.stdout, unknown.stderr]).toEqual(['', expect.stringContaining('no-such-command')])
  })
})
