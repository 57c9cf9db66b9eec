import { afterAll, expect, it } from 'vitest'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { findSyntaxErrors } from '../../../src/lab/reload/syntax-errors.ts'

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

it('[U8] Python itself says which edited files do not parse, and since when', { timeout: 60_000 }, async () => {
  const found = await findSyntaxErrors(
    runtime,
    { 'a/old.py': 'print "2"', 'a/main.py': 'app = 1' },
    {
      'a/main.py': 'app = 1\n\n@app.g',
      'a/old.py': 'print "3"',
      'a/fine.py': '\ufeffmatch = 1\r\nmatch match:\r\n    case 1: print(f"{match!r:>{5}}")\r\n',
      'a/latin.py': { base64: btoa('# -*- coding: latin-1 -*-\nname = "\u00e9"\n') },
      'a/return.py': 'x = 1\nreturn x\n',
      'a/gone.py': null,
      'a/notes.txt': 'def (',
    },
  )
  expect(found).toEqual([
    { path: 'a/main.py', line: 3, message: 'invalid syntax' },
    { path: 'a/return.py', line: 2, message: "'return' outside function" },
  ])
})
