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
const none = (why: string): IndexSetting => ({ url: null, note: `Projects cannot install packages: ${why}. ${CHANGE}` })

/** Returns the index that FAULTLINE_PACKAGE_INDEX names, or else the one that this machine's pip uses. */
export async function indexSetting(env: NodeJS.ProcessEnv = process.env): Promise<IndexSetting> {
  const chosen = env[VARIABLE]?.trim() ?? ''
  if (chosen.toLowerCase() === 'off')
    return { url: null, note: 'Projects cannot install packages: that is switched off.' }
  const written = chosen || (await indexOfPip(env))
  if (written === null) return none('pip is missing, or uses no index')
  const url = indexAddress(written)
  if (url === null && chosen !== '')
    throw new UsageError(`${VARIABLE} must be the http or https address of a package index, or "off".`)
  if (url === null) return none("pip's index is not on the web")
  const { username, password, search } = new URL(written)
  const login =
    username + password + search === '' ? '' : ' Its credentials were left out, so it must work without them.'
  return { url, note: `Projects install packages from ${url}, which every visitor can see.${login} ${CHANGE}` }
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

export const serializeIndexSetting = ({ url }: IndexSetting): string => `${JSON.stringify({ url })}\n`

export const writeIndexSetting = (site: string, setting: IndexSetting): void =>
  writeAtomic(path.join(site, INDEX_SETTING), serializeIndexSetting(setting))
