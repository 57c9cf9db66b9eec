import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { containerPath, getCopyRules, HOME } from '../../src/contract/container.ts'
import { toFileBytes, type Files } from '../../src/contract/files.ts'
import type { LabService } from '../../src/contract/lab.ts'
import type { CPython } from '../parity/cpython.ts'

/** The machine's own programs need what is in these. */
const SYSTEM = new Set(['bin', 'dev', 'etc', 'lib', 'proc', 'tmp', 'usr'])

/** A program that would listen on all addresses gets `host`, because others use its port. */
export const listeningOn = (host: string, name: string, content: Files[string]): Uint8Array | string =>
  typeof content === 'string' && name.endsWith('.py') ? content.replaceAll('0.0.0.0', host) : toFileBytes(content)

/**
 * Writes the files of a service's container into `folder`, in place of any earlier ones. Returns the folders to mount,
 * by their paths in the container.
 */
export function unpackImage(
  service: LabService,
  files: Files,
  folder: string,
  { python, host }: { python: CPython; host: string },
): Record<string, string> {
  fs.rmSync(folder, { recursive: true, force: true })
  const write = (target: string, content: Uint8Array | string): void => {
    fs.mkdirSync(path.dirname(path.join(folder, target)), { recursive: true })
    fs.writeFileSync(path.join(folder, target), content)
  }
  const { cwd = HOME, folders = [], volumes = [], ignored = [], written = {} } = service
  for (const target of [cwd, ...folders, ...volumes.map((volume) => path.posix.dirname(volume.target))])
    fs.mkdirSync(path.join(folder, target), { recursive: true })
  for (const copied of getCopyRules(service))
    for (const [name, content] of Object.entries(files)) {
      const target = ignored.includes(name) ? null : containerPath(copied, name)
      if (target === null) continue
      write(target, listeningOn(host, name, content))
    }
  for (const [target, text] of Object.entries(written)) write(target, text)
  for (const { cwd: at, words } of service.protoc ?? [])
    execFileSync(python.command, ['-m', 'grpc_tools.protoc', ...words], { cwd: path.join(folder, at) })
  const tops = fs.readdirSync(folder)
  const hidden = tops.find((top) => SYSTEM.has(top))
  if (hidden !== undefined)
    throw new Error(`${service.name} has files in /${hidden}, which would hide the machine's own`)
  return Object.fromEntries(tops.map((top) => [`/${top}`, path.join(folder, top)]))
}

/** Runs the SQL files that PostgreSQL's image would run at its first start. */
export function runInitScripts({ volumes = [], environment }: LabService, files: Files, address: string): void {
  const { POSTGRES_USER: user = 'postgres', POSTGRES_PASSWORD: password = '', POSTGRES_DB: name = user } = environment
  const mounted = volumes.filter(({ target }) => target.startsWith('/docker-entrypoint-initdb.d'))
  const scripts = Object.keys(files)
    .filter((file) => file.endsWith('.sql') && mounted.some((volume) => `./${file}/`.startsWith(`${volume.name}/`)))
    .sort()
  for (const script of scripts)
    execFileSync('psql', ['-v', 'ON_ERROR_STOP=1', `postgresql://${user}@${address}/${name}`], {
      input: toFileBytes(files[script]!),
      env: { ...process.env, PGPASSWORD: password },
    })
}
