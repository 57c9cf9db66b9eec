import { existsSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { buildHelpExamples } from '../../src/cli/program/help-examples.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { faultline, folder } from './faultline.ts'

const words = (line: string): string[] =>
  [...line.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map((m) => m[1] ?? m[2] ?? m[3]!)
/** Those that need a folder of one's own, write into lessons/, or do not end; tests of these commands run them. */
const isTriedElsewhere = (line: string): boolean => /\bDIR\b|faultline (new|author|build) /.test(line)
const commandOf = (example: string): string => example.split(' # ')[0]!
const commandsIn = (dir: string): string[] => Object.values(buildHelpExamples(dir)).flat().map(commandOf)
const lines = [...new Set(commandsIn(ROOT))].filter((line) => !isTriedElsewhere(line))

// Real interpreters are slow on a busy machine.
it.each(lines)('%s', { timeout: 240_000 }, async (line) => {
  const { dir, remove } = folder({})
  try {
    for (const name of ['lessons', 'sandbox-templates']) symlinkSync(path.join(ROOT, name), path.join(dir, name))
    const { code, stderr, stdout } = await faultline(dir, ...words(line).slice(2))
    expect(stderr).toBe('')
    // The checks fail because the template is not a solution.
    expect(code, stdout).toBe(line.includes('faultline test') ? 1 : 0)
  } finally {
    remove()
  }
})

it('names what is there in a course of one’s own', async () => {
  const { dir, remove } = folder({})
  try {
    await faultline(dir, 'new', 'course', '.', 'REST APIs')
    const examples = buildHelpExamples(dir)
    const places = commandsIn(dir)
      .flatMap(words)
      .filter((word) => /^(lessons|sandbox-templates)\//.test(word))
    expect(places.length).toBeGreaterThan(5)
    expect(places.filter((place) => !existsSync(path.join(dir, place)))).toEqual([])
    expect(examples.check[1]).toContain('--mutant greets-nobody')
    const { stdout } = await faultline(dir, 'check', '--help')
    const [command, comment] = examples.check[0]!.split(' # ')
    expect(stdout).toContain(`Examples:\n  # ${comment}\n  ${command}\n`)
    expect(stdout).toMatch(/The docs\/ folder is at .*docs\./)
  } finally {
    remove()
  }
})
