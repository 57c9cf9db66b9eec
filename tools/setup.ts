import path from 'node:path'
import { parseArgs } from 'node:util'
import { writeAtomic } from '../src/node/system/files.ts'
import { CACHE } from '../src/node/system/paths.ts'
import { followPlan, type Make } from './plan/follow.ts'

const PLAN = new URL('./plan/setup-plan.ts', import.meta.url)

/**
 * Makes public/sandbox (the interpreter, its packages and the memory snapshot), public/editor and the command. It can
 * be repeated at any time: it only redoes what has changed. After that, nothing needs a network.
 */
export const setup = (): Promise<void> => followPlan(PLAN, makeSetup)

export async function makeSetup(make: Make): Promise<void> {
  await make('image', 'redoc', 'editor', 'command')
  writeAtomic(path.join(CACHE, 'setup-done'), '')
}

/** Runs a tool. If it fails, prints what happened and what to do. */
export async function orExplain(what: string, tool: () => Promise<void>): Promise<void> {
  try {
    await tool()
  } catch (error) {
    console.error(`\n${what} failed: ${error instanceof Error ? error.message : String(error)}`)
    if (process.env['DEBUG']) console.error(error)
    console.error('What is done is kept; the same command goes on from there.')
    process.exitCode = 1
  }
}

/** --npm installs only the npm packages that are still missing. */
if (import.meta.main) {
  await orExplain('Set-up', () => {
    const { values } = parseArgs({ options: { npm: { type: 'boolean' } } })
    return values.npm ? followPlan(PLAN, (make) => make('toolPackages')) : setup()
  })
}
