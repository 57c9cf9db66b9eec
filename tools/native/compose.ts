import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { CACHE } from '../../src/node/system/paths.ts'

/**
 * Compose's own parser (https://github.com/compose-spec/compose-go), which includes the Specification's schema. Go
 * builds it once.
 */
const MODULE = 'github.com/compose-spec/compose-go/v2/cmd@v2.16.2'
const FOLDER = path.join(CACHE, 'native', 'compose-go')

export function findComposeReader(): string | null {
  const program = path.join(FOLDER, process.platform === 'win32' ? 'cmd.exe' : 'cmd')
  if (fs.existsSync(program)) return program
  fs.mkdirSync(FOLDER, { recursive: true })
  const built = spawnSync('go', ['install', MODULE], { encoding: 'utf8', env: { ...process.env, GOBIN: FOLDER } })
  return built.status === 0 && fs.existsSync(program) ? program : null
}

/** Merges the files and checks them against the schema. Returns the problem, or ''. */
export function composeProblem(program: string, folder: string, files: string[]): string {
  const { status, stderr } = spawnSync(program, files, { cwd: folder, encoding: 'utf8' })
  return status === 0 ? '' : stderr.trim()
}
