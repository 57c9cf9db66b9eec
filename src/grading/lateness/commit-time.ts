import { execFile } from 'node:child_process'
import { lstat, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'

/**
 * Returns when these files of a cloned repository were last committed, in ms. Returns null if the folder is no
 * repository, if Git is not installed, or if a file differs from the commit.
 *
 * A repository's configuration can make Git run programs. So Git gets an empty repository of ours, and only the
 * learner's objects.
 */
export async function commitTime(folder: string, files: readonly string[]): Promise<number | null> {
  const theirs = path.resolve(folder, '.git')
  const head = await headOf(theirs)
  if (head === null) return null
  const ours = await mkdtemp(path.join(tmpdir(), 'faultline-git-'))
  const env = {
    PATH: process.env['PATH'],
    GIT_DIR: ours,
    GIT_OBJECT_DIRECTORY: path.join(theirs, 'objects'),
    GIT_CONFIG_NOSYSTEM: '1',
    // Git knows this name on Windows too, where it cannot open Node's os.devNull.
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_LITERAL_PATHSPECS: '1',
  }
  const git = async (...args: string[]): Promise<string> =>
    (
      await promisify(execFile)('git', args, {
        cwd: ours,
        env,
        encoding: 'latin1',
        timeout: 60_000,
        maxBuffer: 2 ** 27,
      })
    ).stdout
  try {
    await mkdir(path.join(ours, 'refs'))
    await writeFile(path.join(ours, 'HEAD'), `${head}\n`)
    const shallow = await textAt(path.join(theirs, 'shallow'))
    if (shallow !== '') await writeFile(path.join(ours, 'shallow'), shallow)
    const names = files.map((file) => path.relative(folder, file).replaceAll(path.sep, '/'))
    for (const name of names) {
      const committed = await git('cat-file', 'blob', `${head}:${name}`)
      const own = await readFile(path.join(folder, name), 'latin1')
      // Git on Windows changes line endings when it checks files out.
      if (committed.replaceAll('\r\n', '\n') !== own.replaceAll('\r\n', '\n')) return null
    }
    const seconds = Number.parseInt(await git('rev-list', '-1', '--timestamp', head, '--', ...names), 10)
    return seconds > 0 && seconds < 2 ** 36 ? seconds * 1000 : null
  } catch {
    return null
  } finally {
    await rm(ours, { recursive: true, force: true })
  }
}

async function headOf(repository: string): Promise<string | null> {
  const head = (await textAt(path.join(repository, 'HEAD'))).trim()
  const ref = /^ref: (refs\/(?!.*\.\.)[^\s\\]+)$/.exec(head)?.[1]
  const packed = async (): Promise<string> =>
    (await textAt(path.join(repository, 'packed-refs'))).split(/\r?\n/).find((line) => line.endsWith(` ${ref}`)) ?? ''
  const named = ref === undefined ? head : (await textAt(path.join(repository, ref))) || (await packed())
  return /^[0-9a-f]{40}\b/.exec(named)?.[0] ?? null
}

async function textAt(file: string): Promise<string> {
  const found = await lstat(file).catch(() => null)
  return found?.isFile() && found.size < 2 ** 24 ? readFile(file, 'utf8') : ''
}
