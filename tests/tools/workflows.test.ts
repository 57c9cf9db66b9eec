import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'

it.skipIf(spawnSync('actionlint', ['-version']).error)('our GitHub workflows are valid (needs actionlint)', () => {
  const workflows = fs.globSync('.github/workflows/*.yml', { cwd: ROOT })
  expect(workflows).not.toEqual([])
  expect(spawnSync('actionlint', workflows, { cwd: ROOT, encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' })
})
