#!/usr/bin/env node
// @ts-check
import path from 'node:path'
import { checkNode } from '../src/node/bootstrap/node.mjs'
import { fail, ROOT, run } from '../src/node/bootstrap/run.mjs'

/** The installed `faultline` command. */
try {
  checkNode()
  // This flag forbids making code from strings, so Python code that reaches a JavaScript constructor cannot run
  // anything there.
  process.exitCode = await run(
    process.execPath,
    ['--disallow-code-generation-from-strings', path.join(ROOT, 'dist', 'main.js'), ...process.argv.slice(2)],
    { cwd: process.cwd() },
  )
} catch (error) {
  fail(error)
}
