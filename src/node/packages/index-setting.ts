import path from 'node:path'
import { INDEX_SETTING } from '../../contract/packages.ts'
import { indexAddress } from '../../lab/packages/index-address.ts'
import { findPython } from '../bootstrap/python.mjs'
import { UsageError } from '../../contract/usage-error.ts'
import { writeAtomic } from '../system/files.ts'
import { runPip } from './pip.ts'

/** The package index from which the projects on a site install. `note` tells the deployer about it. */
export interface IndexSetting {
  url: string | null
  note: string
}

const VARIABLE = 'FAULTLINE_PACKAGE_INDEX'
const CHANGE = `To change that, set ${VARIABLE} to the address of an index, or to "off".`
const PYPI: IndexSetting = { url: 'https://pypi.org/simple/', note: `Projects install packages from PyPI. ${CHANGE}` }

/** [PG17] Returns the index for a site that is written to disk. pip's own may be private, or have a token in its path. */
export const indexSetting = (env: NodeJS.ProcessEnv = process.env): IndexSetting => chosenIndex(env) ?? PYPI

/** Returns the text of the setting for a page that is served only to this machine, which can use the same index as pip. */
export async function localIndexSetting(env: NodeJS.ProcessEnv = process.env): Promise<string> {
  return serializeIndexSetting(chosenIndex(env) ?? { url: indexAddress((await indexOfPip(env)) ?? '') })
}

function chosenIndex(env: NodeJS.ProcessEnv): IndexSetting | undefined {
  const chosen = env[VARIABLE]?.trim() ?? ''
  if (chosen === '') return undefined
  if (chosen.toLowerCase() === 'off')
    return { url: null, note: 'Projects cannot install packages: the package index is turned off.' }
  const url = indexAddress(chosen)
  if (url === null) throw new UsageError(`${VARIABLE} must be the http or https address of a package index, or "off".`)
  const { username, password, search } = new URL(chosen)
  const login =
    username + password + search === '' ? '' : ' Its credentials were left out, so it must work without them.'
  return { url, note: `Projects install packages from ${url}. Every visitor can see this address.${login}` }
}

/** pip's help shows the value in effect, whether it is from the environment, a configuration file or pip itself. */
async function indexOfPip(env: NodeJS.ProcessEnv): Promise<string | null> {
  let python: string[]
  try {
    python = findPython()
  } catch {
    return null
  }
  const [command = '', ...rest] = python
  const pip = {
    command,
    args: [...rest, '-m', 'pip'],
    env: { ...env, COLUMNS: '10000', NO_COLOR: '1', FORCE_COLOR: '' },
  }
  const [help, config] = await Promise.all([runPip(pip, ['download', '--help']), runPip(pip, ['config', 'list'])])
  if (/^(:env:|global|download|install)\.no-index='(1|y|yes|t|true|on)'/im.test(config.output)) return null
  return /--index-url <url>[^(]*\(default:?\s+(\S+?)\)\.?\s/.exec(help.output)?.[1] ?? null
}

export const serializeIndexSetting = ({ url }: Pick<IndexSetting, 'url'>): string => `${JSON.stringify({ url })}\n`

export const writeIndexSetting = (site: string, setting: IndexSetting): void =>
  writeAtomic(path.join(site, INDEX_SETTING), serializeIndexSetting(setting))
