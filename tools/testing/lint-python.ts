import fs from 'node:fs'
import path from 'node:path'
import { PositionEncoding, Workspace, type Diagnostic } from '@astral-sh/ruff-wasm-nodejs'
import { parse } from 'smol-toml'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'

/** Runs Ruff on the Python files in python/, with the rules of its pyproject.toml. */
export const FOLDER = path.join(ROOT, 'python')

interface Config {
  tool: {
    ruff: { format: { exclude: string[] }; lint: { select: string[]; ignore: string[] } }
    pyright: { include: string[]; exclude: string[] }
  }
}

export const readConfig = (): Config =>
  parse(fs.readFileSync(path.join(FOLDER, 'pyproject.toml'), 'utf8')) as unknown as Config

/**
 * Returns a function that lists the problems of a file, one per line. Files on the list of older ones need no
 * annotations.
 */
export function linter(config: Config): (name: string, source: string) => string[] {
  const { ruff, pyright } = config.tool
  const withoutAnnotations = { ...ruff.lint, select: ruff.lint.select.filter((rule) => rule !== 'ANN') }
  // Ruff wraps imports at the line length, and the files that are not formatted were written for a longer one.
  const settingsFor = (name: string): object => ({
    ...ruff,
    ...(!isFormatted(config, name) && { 'line-length': 180 }),
    ...(pyright.exclude.includes(name) && { lint: withoutAnnotations }),
  })
  return (name, source) =>
    (new Workspace(settingsFor(name), PositionEncoding.Utf16).check(source) as Diagnostic[])
      .sort(({ start_location: a }, { start_location: b }) => a.row - b.row || a.column - b.column)
      .map(
        ({ code, message, start_location: at }) =>
          `python/${name}:${at.row}:${at.column}: ${code ?? 'syntax'} ${message}`,
      )
}

/** The Python files, by their paths in python/. */
export const pythonFiles = ({ tool: { pyright } }: Config): string[] =>
  pyright.include
    .flatMap((folder) => listFiles(path.join(FOLDER, folder)).map((name) => `${folder}/${name}`))
    .filter((name) => name.endsWith('.py'))

/** Returns a function that formats a file. It returns an exempt file as it is. */
export function formatter(config: Config): (name: string, source: string) => string {
  const workspace = new Workspace(config.tool.ruff, PositionEncoding.Utf16)
  return (name, source) => (isFormatted(config, name) ? workspace.format(source) : source)
}

const isFormatted = ({ tool: { ruff, pyright } }: Config, name: string): boolean =>
  ![...pyright.exclude, ...ruff.format.exclude].some((exempt) => name === exempt || name.startsWith(`${exempt}/`))

if (import.meta.main) {
  const config = readConfig()
  const lint = linter(config)
  const found = pythonFiles(config).flatMap((name) => lint(name, fs.readFileSync(path.join(FOLDER, name), 'utf8')))
  for (const line of found) console.log(line)
  if (found.length > 0) process.exitCode = 1
}
