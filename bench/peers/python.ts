import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { findPython } from '../../src/node/bootstrap/python.mjs'
import { CACHE, LOCK } from '../../src/node/system/paths.ts'
import { findPip, lastError, runPip } from '../../src/node/packages/pip.ts'
import { MissingPeer } from './missing.ts'

/** CPython with the same versions of FastAPI, uvicorn and HTTPX2 as the sandbox, fetched once into .cache/bench. */
export interface Python {
  command: string
  args: string[]
  env: NodeJS.ProcessEnv
  version: string
}

const WANTED = ['fastapi', 'starlette', 'pydantic', 'uvicorn', 'httpx2', 'httpcore2', 'truststore', 'h11', 'anyio']

/** Returns name==version for each of these packages, from the sandbox's lock. */
export function pinned(lock: string, names: readonly string[] = WANTED): string[] {
  const versions = new Map([...lock.matchAll(/^([a-z0-9-]+)==(\S+)/gm)].map(([, name, version]) => [name!, version!]))
  return names.map((name) => {
    const version = versions.get(name)
    if (version === undefined) throw new Error(`python/requirements.lock has no ${name}`)
    return `${name}==${version}`
  })
}

/** `more`: further packages, with their versions. */
export async function benchPython(more: readonly string[] = []): Promise<Python> {
  const folder = path.join(CACHE, 'bench', more.length > 0 ? 'python-more' : 'python')
  const [command = '', ...args] = findPython()
  const probe = spawnSync(command, [...args, '-c', 'import platform; print(platform.python_version())'], {
    encoding: 'utf8',
  })
  const version = probe.stdout.trim()
  const wanted = [...pinned(fs.readFileSync(LOCK, 'utf8')), ...more]
  const stamp = path.join(folder, 'installed.txt')
  const key = `${version}\n${wanted.join('\n')}\n`
  if (!fs.existsSync(stamp) || fs.readFileSync(stamp, 'utf8') !== key) {
    await install(folder, wanted, version)
    fs.writeFileSync(stamp, key)
  }
  const env = { ...process.env, PYTHONPATH: folder, PYTHONNOUSERSITE: '1', PYTHONUNBUFFERED: '1' }
  return { command, args, env, version }
}

async function install(folder: string, wanted: string[], version: string): Promise<void> {
  process.stderr.write('  Fetching FastAPI, uvicorn and HTTPX2 for CPython, once ...\n')
  fs.rmSync(folder, { recursive: true, force: true })
  const result = await runPip(await findPip(), ['install', '--quiet', '--target', folder, ...wanted])
  if (result.code === 0) return
  fs.rmSync(folder, { recursive: true, force: true })
  throw new MissingPeer(
    `The peer of this benchmark is uvicorn on this machine's CPython (${version}), and pip could not fetch it: ${lastError(result.output)}\n` +
      '  It needs a network once, and a Python that these versions support. PYTHON=/path/to/python3 names another one.',
  )
}
