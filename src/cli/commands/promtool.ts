import { globSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { toFileContent, type Files } from '../../contract/files.ts'
import { testRules } from '../../lab/prometheus/unit-tests.ts'
import { parseYaml, plainValue } from '../../lab/yaml/parse.ts'
import { BROKEN, FAILED, OK, formatFolderProblem } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'

/** `faultline promtool test rules FILE...`: runs unit tests for rules, and says what promtool says. */
export async function testRulesCommand(files: readonly string[]): Promise<number> {
  const codes: number[] = []
  for (const file of files) codes.push(await testFile(file))
  return Math.max(...codes)
}

async function testFile(file: string): Promise<number> {
  process.stdout.write(`Processing test file: ${escapeControlChars(file)}\n`)
  const { problems, results } = testRules(await readWithRules(file), nameOf(file))
  const failures = results.flatMap((result) => result.failures)
  const said =
    problems.length > 0
      ? problems.map((problem) =>
          formatFolderProblem({ ...problem, file: path.relative('', path.resolve('/', problem.file)) }),
        )
      : failures
  if (said.length === 0) process.stdout.write('  SUCCESS\n\n')
  else process.stderr.write(`  FAILED:\n${said.map((one) => `${escapeControlChars(one)}\n\n`).join('')}`)
  return problems.length > 0 ? BROKEN : failures.length > 0 ? FAILED : OK
}

/** The whole path of a file, as `testRules` wants it: without the slash at its beginning. */
const nameOf = (file: string): string => path.resolve(file).replaceAll('\\', '/').replace(/^\//, '')

/** The file, and those that its `rule_files` stand for. */
async function readWithRules(file: string): Promise<Files> {
  const bytes = await readFile(file).catch(() => {
    throw new UsageError(
      `${file}: there is no such file. Pass a file of unit tests for Prometheus rules (docs/projects/SERVERS.md).`,
    )
  })
  const content = toFileContent(bytes)
  const settings = plainValue(parseYaml(typeof content === 'string' ? content : '')) as { rule_files?: unknown } | null
  const patterns = Array.isArray(settings?.rule_files)
    ? settings.rule_files.filter((one) => typeof one === 'string')
    : []
  const found = patterns.flatMap((pattern) => globSync(path.resolve(path.dirname(file), pattern)))
  const rules = await Promise.all(
    found.map(async (one): Promise<[string, Files[string]]> => [nameOf(one), toFileContent(await readFile(one))]),
  )
  return Object.fromEntries([...rules, [nameOf(file), content]])
}
