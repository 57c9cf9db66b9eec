import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'

it('every property is awaited, because a test would otherwise end before its property has run', () => {
  const tests = path.join(ROOT, 'tests')
  const forgetful = listFiles(tests)
    .filter((name) => name.endsWith('.ts'))
    .filter((name) =>
      /(?<!(?:await|return|=>)\s+)\bfc\s*\.assert\(/.test(fs.readFileSync(path.join(tests, name), 'utf8')),
    )
  expect(forgetful).toEqual([])
})
