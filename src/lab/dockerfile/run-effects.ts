import type { ProtocRun } from '../../contract/lab.ts'
import { joinContainerPath } from '../paths.ts'
import { parseRunPipelines, type RunCommand } from './run-commands.ts'

/** The results of a Dockerfile's RUN lines, except programs and packages. A lab does not run these lines. */
export interface RunEffects {
  /** Folders made by mkdir. */
  folders: string[]
  /** Commands that may have created files. */
  unknown: string[]
  /** Commands that install Python packages, split into words, and the folders in which they run. */
  installs: { words: string[]; cwd: string }[]
  /** Commands that compile .proto files. A lab runs these whenever the service starts. */
  protoc: Omit<ProtocRun, 'place'>[]
}

/** Commands that install something or change a file's owner. A lab has the packages already, and no other users. */
const HARMLESS = new Set([
  'apt',
  'apt-get',
  'apk',
  'yum',
  'dnf',
  'microdnf',
  'dpkg',
  'pip',
  'pip3',
  'pipx',
  'pip-sync',
  'uv',
  'poetry',
  'pdm',
  'pipenv',
  'hatch',
  'conda',
  'mamba',
  'micromamba',
  'ln',
  'useradd',
  'groupadd',
  'adduser',
  'addgroup',
  'usermod',
  'chown',
  'chmod',
  'chgrp',
  'rm',
  'set',
  'export',
  'cd',
  'true',
  ':',
  'dos2unix',
  'update-ca-certificates',
  'locale-gen',
  'dpkg-reconfigure',
  'ldconfig',
  'find',
  'ls',
  'cat',
  'pwd',
  'which',
  'sleep',
  'test',
  '[',
  'command',
  'exit',
  'hash',
  'git',
  'playwright',
  'bash',
  'sh',
])

/** Matches `pip install`, `uv sync` and the like, with options. */
const PACKAGES =
  /^(\S*\/)?(python[\d.]* -m )?((uv(?! (?:python|tool) )|pip[\d.]*|poetry|pdm|pipenv)( \S+)*? (install|sync)\b|pip-sync\b|python[\d.]* setup\.py (install|develop)\b)/

const PROTOC = /^grpc[_.]tools\.protoc$/
const BEFORE_PROTOC = /^(?:(?:uv|poetry|pdm|pipenv) run )?(?:\S*\/)?python[\d.]* -m$/

export function inferRunEffects(script: string, cwd: string): RunEffects {
  const effects: RunEffects = { folders: [], unknown: [], installs: [], protoc: [] }
  const pipelines = parseRunPipelines(script)
  if (pipelines === null) return { ...effects, unknown: [script.replace(/\s+/g, ' ')] }
  let folder = cwd
  for (const pipeline of pipelines) {
    const first = pipeline[0]!
    const { program, words } = first
    for (const one of pipeline)
      if (PACKAGES.test(one.words.join(' '))) effects.installs.push({ words: one.words, cwd: folder })
    if (program === 'cd') folder = joinContainerPath(folder, words[1] ?? '')
    const protoc = pipeline.length === 1 ? protocArgumentsOf(first) : null
    if (protoc !== null) effects.protoc.push({ cwd: folder, words: protoc })
    else if (program === 'mkdir')
      effects.folders.push(
        ...words
          .slice(1)
          .filter((word) => /^[\w./-]+$/.test(word) && !word.startsWith('-'))
          .map((word) => joinContainerPath(folder, word)),
      )
    else if (!isHarmless(pipeline)) effects.unknown.push(pipeline.map(({ text }) => text).join(' | '))
  }
  return effects
}

/** Returns null unless the command calls protoc, with arguments that need no shell except for their wildcards. */
function protocArgumentsOf({ words, writesFile }: RunCommand): string[] | null {
  const at = words.findIndex((word) => PROTOC.test(word))
  const args = words.slice(at + 1)
  const isPlain = !writesFile && !args.some((word) => word.includes('$'))
  return at > 0 && BEFORE_PROTOC.test(words.slice(0, at).join(' ')) && isPlain ? args : null
}

/** Whether a pipeline creates nothing that the services could miss. */
function isHarmless(pipeline: RunCommand[]): boolean {
  const { program, words, text } = pipeline[0]!
  const writes = pipeline.some(({ writesFile }) => writesFile)
  // `curl ... | sh` is an installer. Any other download creates a file.
  if (program === 'curl' || program === 'wget') return pipeline.length > 1
  if (/^python[\d.]*$/.test(program))
    return (
      PACKAGES.test(words.join(' ')) ||
      (words[1] === '-m' && /^(pip|venv|compileall|ensurepip|poetry|uv)$/.test(words[2] ?? ''))
    )
  if (program === 'sed') return text.includes('\\r')
  if (program === 'echo' || program === 'printf' || program === 'yes') return !writes
  return program === '' || (HARMLESS.has(program) && !writes)
}
