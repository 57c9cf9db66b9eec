import path from 'node:path'
import { build } from '../build.ts'
import { ROOT } from '../../src/cli/system/paths.ts'
import { add, oneCheck, type Counts } from './counts.ts'
import { quickFiles } from './places.ts'
import { bin, runFiles, runTool } from './run.ts'
import { durationText } from './slowest.ts'

/**
 * The parts of `npm test`: set-up and build, types, lint, quick tests in Node, quick tests in Chromium. All of them
 * run, even if an earlier one fails.
 */
type Part = 'build' | 'types' | 'lint' | 'node' | 'browser'

/** The time limit. It is longer than a slow machine needs, so that a run that hangs still ends with a count. */
const MINUTES = 30

/** Starts each part, and returns a function that waits for its end. */
const parts: Record<Part, () => () => Promise<Counts>> = {
  build: () => async () => {
    await build()
    return { passed: 1, failed: 0 }
  },
  // The host's package runs on an older Node, so its types are checked separately, without newer features.
  types: () =>
    besides([
      ...['.', 'tools/host'].map((project) => [bin('typescript/bin/tsc'), '-p', project]),
      [bin('pyright/index.js'), '-p', 'python'],
    ]),
  lint: () =>
    besides([
      [bin('oxlint/bin/oxlint'), '--quiet'],
      [bin('knip/bin/knip.js'), '--no-progress'],
      [path.join(ROOT, 'tools/testing/lint-python.ts')],
      [path.join(ROOT, 'tools/format.ts'), '--check'],
    ]),
  node: () => () => runFiles('node', quickFiles('node'), MINUTES),
  browser: () => () => runFiles('browser', quickFiles('browser'), MINUTES),
}

/**
 * Runs tools in the background, because the first set-up mostly waits for the network. Their results are printed when
 * it is their turn.
 */
function besides(tools: string[][]): () => Promise<Counts> {
  const running = tools.map(runTool)
  return async () => {
    const ended = await Promise.all(running)
    for (const { output } of ended) process.stdout.write(output)
    return ended.map(({ code }) => oneCheck(code)).reduce(add)
  }
}

/** Runs one section under its name. An exception counts as one failure. */
export async function section(name: string, work: () => Promise<Counts>): Promise<Counts> {
  console.log(`\n== ${name}`)
  try {
    return await work()
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error))
    return { passed: 0, failed: 1 }
  }
}

function wanted(names: string[]): Part[] {
  const all = Object.keys(parts) as Part[]
  const unknown = names.filter((name) => !all.includes(name as Part))
  if (unknown.length > 0)
    throw new Error(
      `npm test -- ${unknown.join(' ')}: the parts are ${all.join(', ')}. Thorough suites: npm run test:all -- NAME`,
    )
  return names.length === 0 ? all : all.filter((part) => part === 'build' || names.includes(part))
}

/** Runs all quick tests, or the named parts. */
export async function runQuick(names: string[] = []): Promise<Counts> {
  const started = wanted(names).map((part) => [part, parts[part]()] as const)
  let counts: Counts = { passed: 0, failed: 0 }
  for (const [part, end] of started) counts = add(counts, await section(part, end))
  console.log(`\n${durationText(process.uptime())}`)
  return counts
}
