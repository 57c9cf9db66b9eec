import { getFileText, type FileContent } from '../../contract/files.ts'
import type { Lookup, Variables } from './interpolate.ts'
import { readEnvFile } from './envfile.ts'
import { resolvePath } from '../paths.ts'
import { createProblems, type Problems } from '../problems.ts'
import { readText } from '../read-text.ts'

/** Files of the workspace by path. Files that are not text are bytes. */
export type LabFiles = Readonly<Record<string, FileContent>>

/**
 * The names that Compose looks for, in order of precedence. Source:
 * https://github.com/compose-spec/compose-go/blob/main/cli/options.go
 */
export const COMPOSE_FILES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml']
const OVERRIDES = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
]

export const hasLabFile = (files: LabFiles, path: string): boolean => Object.hasOwn(files, path)

/**
 * The project's Compose file, or null if there is none. This is the first file of COMPOSE_FILE in .env, or one with a
 * name that Compose looks for, or else the only one in a subfolder that builds the project's root or a folder beside
 * its own, such as docker/docker-compose.yml.
 */
export function findComposeFile(files: LabFiles): string | null {
  const [named = ''] = namedIn(readDotEnv(files, '', createProblems('')))
  return [named, ...COMPOSE_FILES].find((path) => hasLabFile(files, path)) ?? fromBelow(files)
}

function fromBelow(files: LabFiles): string | null {
  const building = (context: RegExp): string | null => {
    const below = Object.keys(files).filter(
      (path) =>
        /^[^/]+\/(docker-)?compose(?![^/]*override)[^/]*\.ya?ml$/.test(path) &&
        context.test(getFileText(files, path) ?? ''),
    )
    const usual = below.filter((path) => COMPOSE_FILES.includes(path.slice(path.lastIndexOf('/') + 1)))
    return usual[0] ?? (below.length === 1 ? below[0]! : null)
  }
  const isProjectItself = Object.keys(files).some((path) => OWN_PROGRAM.test(path))
  return building(THE_ROOT) ?? (isProjectItself ? null : building(A_SIBLING))
}

const THE_ROOT = /^[ \t]+(build|context):\s*["']?\.\.\/?["']?\s*(#.*)?$/m
const A_SIBLING = /\b(build|context):\s*["']?(\.\/)?\.\.\/\w/
/** Files that make a folder a lab without any Compose file. */
const OWN_PROGRAM = /^([Dd]ockerfile|template\.(ya?ml|json)|(app\/)?(main|app|api)\.py)$/

/** The files that COMPOSE_FILE names, with paths from the project's root. */
const namedIn = (dotEnv: Variables): string[] =>
  (dotEnv['COMPOSE_FILE'] ?? '')
    .split(dotEnv['COMPOSE_PATH_SEPARATOR'] || ':')
    .filter((name) => name !== '')
    .map((name) => resolvePath('', name) ?? name)

/**
 * Reads the variables from `.env` in the project's root, which takes precedence, and from the one beside the Compose
 * file.
 */
export const readVariables = (files: LabFiles, base: string, problems: Problems): Variables => ({
  ...(base === '' ? {} : readDotEnv(files, base, problems)),
  ...readDotEnv(files, '', problems),
})

export function readDotEnv(
  files: LabFiles,
  base: string,
  problems: Problems,
  known?: Lookup,
  path = resolvePath(base, '.env')!,
): Variables {
  return readEnvFile(readText(files, path, problems) ?? '', problems.within(path), known)
}

/**
 * The files that `docker compose` reads together with this one: those of COMPOSE_FILE in .env, or the file and the
 * override beside it. The override that `faultline export` writes is skipped, because it only puts toxiproxy between
 * the services on a real host.
 */
export function listMergedComposeFiles(
  files: LabFiles,
  path: string,
  base: string,
  dotEnv: Variables,
  problems: Problems,
): string[] {
  const named = namedIn(dotEnv)
  if (named.length > 0) return named.filter((name) => !isGeneratedOverride(files, name))
  const override = findComposeOverride(files, base)
  return override === undefined ||
    isGeneratedOverride(files, override) ||
    readText(files, override, problems) === undefined
    ? [path]
    : [path, override]
}

/** The override that Compose reads by itself, for a Compose file in this folder. */
export const findComposeOverride = (files: LabFiles, folder: string): string | undefined =>
  OVERRIDES.map((name) => resolvePath(folder, name)!).find((name) => hasLabFile(files, name))

export const isGeneratedOverride = (files: LabFiles, path: string): boolean => {
  const text = getFileText(files, path)
  return (
    text !== undefined &&
    /^(#.*\r?\n)*# (Puts toxiproxy and a tap between the services|Makes the services run in Docker)/.test(text)
  )
}
