import path from 'node:path'
import fc from 'fast-check'
import { expect } from 'vitest'
import { ROOT } from '../src/node/system/paths.ts'
import './trace-reads.ts'

// Vitest runs this before each test file.

// A property that names no seed would otherwise get a random one.
fc.configureGlobal({ seed: 1 })
process.env['TEST_FILE'] = path.relative(ROOT, expect.getState().testPath!).replaceAll(path.sep, '/')
