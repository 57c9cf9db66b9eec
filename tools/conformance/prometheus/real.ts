import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { CACHE } from '../../../src/node/system/paths.ts'
import type { Answer, Question } from './question.ts'

const MODULE = 'github.com/prometheus/prometheus@v0.316.0'
const FOLDER = path.join(CACHE, 'conformance', 'prometheus')
const BUILT = path.join(FOLDER, process.platform === 'win32' ? 'real.exe' : 'real')

/** Asks the real Prometheus, which Go builds once in some minutes. Throws where there is no Go or no network. */
export function askReal(question: Question, say: (text: string) => void): Answer {
  if (!fs.existsSync(BUILT)) {
    say('Building Prometheus, once ...')
    fs.mkdirSync(FOLDER, { recursive: true })
    fs.copyFileSync(path.join(import.meta.dirname, 'main.go'), path.join(FOLDER, 'main.go'))
    if (!fs.existsSync(path.join(FOLDER, 'go.mod'))) run('go', ['mod', 'init', 'faultline.local/real'])
    run('go', ['get', MODULE])
    run('go', ['mod', 'tidy'])
    run('go', ['build', '-o', BUILT, '.'])
  }
  return JSON.parse(run(BUILT, [], JSON.stringify(question))) as Answer
}

function run(command: string, args: string[], input = ''): string {
  const { status, stdout, stderr, error } = spawnSync(command, args, {
    cwd: FOLDER,
    input,
    encoding: 'utf8',
    maxBuffer: 1024 ** 3,
  })
  if (status !== 0)
    throw new Error(
      `${path.basename(command)} ${args.join(' ')}: ${error?.message ?? stderr.trim().split('\n').at(-1)}`,
    )
  return stdout
}
