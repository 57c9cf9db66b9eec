import { getFileText, type Files } from '../../contract/files.ts'
import { findComposeFile, listMergedComposeFiles, readDotEnv } from '../compose/compose-files.ts'
import { buildDefaultCompose } from '../compose/default-compose.ts'
import { getParentFolder } from '../paths.ts'
import { createProblems } from '../problems.ts'

/**
 * The Compose files of an exported project: its own, and the one with the wiring. `docker compose up` reads all of
 * them.
 */
export interface ComposeFiles {
  base: string
  /** The base, and the project's other files that Compose merges with it. */
  own: string[]
  wiring: string
  /** The Compose file that the lab assumes for a project without one. */
  added: Record<string, string>
  settings: Record<string, string>
}

const WIRING = 'compose.faultline.yaml'

/** Compose finds one file and one override in the project's root by itself. Otherwise, `.env` names all files. */
export function planComposeFiles(files: Files): ComposeFiles {
  const found = findComposeFile(files)
  const base = found ?? 'compose.yaml'
  const assumed = found === null ? buildDefaultCompose(files, '') : null
  const added = assumed === null ? {} : { [base]: assumed.compose }
  const before = withoutSettings(getFileText(files, '.env') ?? '')
  const variables = readDotEnv({ '.env': before }, '', createProblems(''))
  const own = listMergedComposeFiles(files, base, getParentFolder(base), variables, createProblems(base))
  if (own.length === 1 && getParentFolder(base) === '' && !variables['COMPOSE_FILE'])
    return { base, own, wiring: 'compose.override.yaml', added, settings: {} }
  const lines = `COMPOSE_PATH_SEPARATOR=:\nCOMPOSE_FILE=${[...own, WIRING].join(':')}\n`
  return { base, own, wiring: WIRING, added, settings: { '.env': appendLines(before, lines) } }
}

/** Appends lines to a text whose last line may be unfinished. */
export const appendLines = (text: string, lines: string): string =>
  `${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${lines}`

/** Removes from the text of `.env` the lines that an export has added. */
export const withoutSettings = (text: string): string =>
  text.replaceAll(/^COMPOSE_PATH_SEPARATOR=:\r?\nCOMPOSE_FILE=.*:compose\.faultline\.yaml(\r?\n|$)/gm, '')
