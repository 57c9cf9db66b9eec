#!/usr/bin/env node
// @ts-check
import { createRequire } from 'node:module'
import path from 'node:path'
import { fail, ROOT, run } from '../src/node/bootstrap/run.mjs'

/**
 * The installed `faultline` command. It runs on the Node that npm has installed with it, or on the present one if that
 * is new enough.
 */
const OLDEST = 24

function findNode() {
  const [platform, file] = process.platform === 'win32' ? ['win', 'bin/node.exe'] : [process.platform, 'bin/node']
  const { resolve } = createRequire(import.meta.url)
  for (const name of [`node-${platform}-${process.arch}`, `node-bin-${platform}-${process.arch}`]) {
    try {
      return path.join(path.dirname(resolve(`${name}/package.json`)), file)
    } catch {
      /* The optional package was left out, or there is none for this machine. */
    }
  }
  if (Number.parseInt(process.versions.node, 10) >= OLDEST) return process.execPath
  throw new Error(
    `faultline needs Node ${OLDEST} or later; this is ${process.versions.node}, and npm has not installed the one that comes with faultline (an optional package).\nInstall faultline again with a network and without --omit=optional, or get a newer Node: https://nodejs.org/`,
  )
}

try {
  // This flag forbids making code from strings, so Python code that reaches a JavaScript constructor cannot run
  // anything there.
  process.exitCode = await run(
    findNode(),
    ['--disallow-code-generation-from-strings', path.join(ROOT, 'dist', 'main.js'), ...process.argv.slice(2)],
    { cwd: process.cwd() },
  )
} catch (error) {
  fail(error)
}
