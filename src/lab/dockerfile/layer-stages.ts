import type { Files } from '../../contract/files.ts'
import type { BuildStep, Layer } from '../../contract/container-image.ts'
import { joinContainerPath } from '../paths.ts'
import { filesCopied, readCopyLine } from './copy-line.ts'
import { readFrom, SHELL } from './dockerfile.ts'
import { splitFlags, listFlagValues, parseCommandForm, type Instruction } from './instructions.ts'
import { digestTreeFiles, copiedFrom, computeLayerKey, pathsAt, type Tree } from './layer-files.ts'
import { inferRunEffects } from './run-effects.ts'
import { parseRunPipelines } from './run-commands.ts'
import { Scope } from './scope.ts'
import { WordProblem } from './word-expansion.ts'

/** A stage of a Dockerfile, after the instructions so far. */
export interface BuildStage {
  name: string
  base: string
  /** The stages that it begins with or copies from, directly or not. */
  needs: Set<BuildStage>
  steps: BuildStep[]
  layers: Layer[]
  tree: Tree
  /** The cache key of the last step, and of the last RUN. */
  key: string
  runKey: string
  cwd: string
  scope: Scope
  shell: string[]
  user: string
  userLine: number
  /** Every word of the commands that may have added a user. */
  users: string[]
  stopSignal: string
  problems: { line: number; message: string; help: string }[]
}

interface Build {
  files: Files
  context: Tree
}

/** Users that Debian and Alpine both have, and Debian's for web servers. */
const BUILT_IN_USERS = ['root', 'daemon', 'bin', 'nobody', 'www-data']
const ADDS_USERS = /^(useradd|adduser)$/
const NEEDS_ROOT = /^(useradd|adduser|groupadd|addgroup|apt|apt-get|apk)$/

export function buildStages(instructions: Instruction[], build: Build): BuildStage[] {
  const global = new Scope({})
  const stages: BuildStage[] = []
  for (const instruction of instructions) {
    const stage = stages.at(-1)
    try {
      if (instruction.name === 'FROM') stages.push(begin(instruction, global, stages))
      else if (stage) follow(instruction, stage, stages, build)
      else global.declare(instruction)
    } catch (error) {
      // `readDockerfile` has reported those of the stages that are built.
      if (!(error instanceof WordProblem)) throw error
    }
  }
  return stages
}

function begin(instruction: Instruction, global: Scope, stages: BuildStage[]): BuildStage {
  const { line } = instruction
  const { image: base, name } = readFrom(instruction, global)
  const own = { name, problems: [] }
  const parent = stages.find((stage) => stage.name === base.toLowerCase())
  if (parent) {
    const { needs, layers, tree, scope, users } = parent
    const copied = { layers: [...layers], tree: new Map(tree), scope: scope.inherited(), users: [...users] }
    return { ...parent, ...own, ...copied, needs: new Set([...needs, parent]), steps: [] }
  }
  const key = computeLayerKey(base)
  return {
    ...own,
    base,
    needs: new Set(),
    steps: [{ title: `FROM ${base}`, line, key, installs: false }],
    layers: [],
    tree: new Map(),
    key,
    runKey: key,
    cwd: '/',
    scope: global.ofImage({}),
    shell: SHELL,
    user: '',
    userLine: line,
    users: [...BUILT_IN_USERS],
    stopSignal: 'SIGTERM',
  }
}

function follow(instruction: Instruction, stage: BuildStage, stages: BuildStage[], build: Build): void {
  const { name, rest, line } = instruction
  const { scope } = stage
  let shown =
    /^(WORKDIR|USER|STOPSIGNAL|EXPOSE|VOLUME)$/.test(name) && !rest.startsWith('[')
      ? scope.expand(rest, instruction)
      : rest
  switch (name) {
    case 'RUN':
      return run(instruction, stage, stages, build)
    case 'COPY':
    case 'ADD':
      return copy(instruction, stage, stages, build)
    case 'WORKDIR':
      shown = stage.cwd = joinContainerPath(stage.cwd, shown)
      addStep(stage, instruction, stage.cwd)
      break
    case 'ARG':
      shown = assignments(scope.declare(instruction))
      break
    case 'ENV':
      shown = assignments(scope.set(instruction))
      break
    case 'USER':
      Object.assign(stage, { user: shown, userLine: line })
      break
    case 'STOPSIGNAL':
      stage.stopSignal = shown
      break
    case 'SHELL':
      stage.shell = parseCommandForm(rest, SHELL)
      break
    case 'CMD':
    case 'ENTRYPOINT':
      shown = `[${parseCommandForm(rest, stage.shell)
        .map((word) => JSON.stringify(word))
        .join(' ')}]`
  }
  addLayer(stage, line, `${name} ${shown}`)
}

const assignments = (pairs: (readonly [string, string | undefined])[]): string =>
  pairs.map(([key, value]) => (value === undefined ? key : `${key}=${value}`)).join(' ')

function addStep(stage: BuildStage, { name, rest, line }: Instruction, inputs: unknown, installs = false): void {
  stage.key = computeLayerKey(stage.key, name, inputs)
  stage.steps.push({ title: `${name} ${rest.replace(/\s+/g, ' ')}`, line, key: stage.key, installs })
}

function addLayer(stage: BuildStage, line: number, createdBy: string, contents: Partial<Layer> = {}): void {
  stage.layers.push({ createdBy, line, files: {}, deleted: [], hasPackages: false, user: stage.user, ...contents })
}

/** The stage that `--from` names, which `stage` then needs. Undefined for an image. */
function sourceStage(from: string, stage: BuildStage, stages: BuildStage[]): BuildStage | undefined {
  const other = stages.slice(0, -1).find(({ name }, i) => name === from.toLowerCase() || String(i) === from)
  if (other) for (const one of [...other.needs, other]) stage.needs.add(one)
  return other
}

// -- COPY --------------------------------------------------------------------------------------------------------------

function copy(instruction: Instruction, stage: BuildStage, stages: BuildStage[], { files, context }: Build): void {
  const { name, rest, line } = instruction
  const read = readCopyLine(instruction, stage.scope, stage.cwd, (to) => pathsAt(stage.tree, `${to}/*`).length > 0)
  const { from, words, sources } = read
  const other = from === undefined ? undefined : sourceStage(from, stage, stages)
  const tree = from === undefined ? context : (other?.tree ?? new Map<string, string>())
  const added: Tree = new Map()
  let isMade = false
  for (const source of sources) {
    const path = joinContainerPath('/', source)
    for (const entry of filesCopied(read, source, tree)) added.set(...entry)
    // A single file of the project does not depend on what the other stage has run.
    isMade ||= other !== undefined && !tree.has(path)
    if (tree === context && path !== '/' && !/[*?[]/.test(path) && pathsAt(tree, path).length === 0)
      stage.problems.push({
        line,
        message: `"${path}": not found`,
        help: "A source is a path within the Dockerfile's folder, and .dockerignore must not exclude it.",
      })
  }
  for (const entry of added) stage.tree.set(...entry)
  addStep(stage, instruction, [
    splitFlags(rest)[2],
    words,
    read.documents,
    digestTreeFiles(added, files),
    isMade && other!.runKey,
  ])
  addLayer(stage, line, `${name} ${words.join(' ')} # buildkit`, {
    files: Object.fromEntries(added),
    hasPackages: isMade && other!.layers.some(({ hasPackages }) => hasPackages) && mayHoldPackages(sources, other!),
  })
}

/** A folder of the project's code holds packages only if the stage has installed them there. */
function mayHoldPackages(sources: string[], other: BuildStage): boolean {
  const isLocal = other.layers.some(({ createdBy }) => /venv|--target|--prefix| -t |uv sync|poetry/.test(createdBy))
  return isLocal || sources.some((source) => /^\/?$|usr|\.local/.test(source))
}

// -- RUN ---------------------------------------------------------------------------------------------------------------

function run(instruction: Instruction, stage: BuildStage, stages: BuildStage[], build: Build): void {
  const { rest, line, heredocs } = instruction
  const written = [splitFlags(rest)[1], ...heredocs.map(({ text }) => text.trimEnd())].join('\n')
  const script = stage.scope.script(instruction)
  const mounts = listFlagValues('mount', rest).map((mount) => mountedBy(mount, stage, stages, build))
  const mounted: Tree = new Map(mounts.flatMap(({ tree }) => [...tree]))
  checkUser(stage, stage.userLine)
  const deleted = followCommands(script, line, stage, mounted)
  const installs = inferRunEffects(script, stage.cwd).installs.length > 0
  const inputs = [rest, heredocs, stage.scope.variables, stage.user, stage.shell, digestTreeFiles(mounted, build.files)]
  addStep(stage, instruction, [...inputs, mounts.map(({ key }) => key)], installs)
  stage.runKey = stage.key
  // The history has the value of every ARG: `runCommandString` in BuildKit's dockerfile2llb/convert.go.
  const args = Object.entries(stage.scope.args)
  const words = [
    ...(args.length > 0 ? [`|${args.length}`, assignments(args)] : []),
    ...parseCommandForm(written, stage.shell),
  ]
  addLayer(stage, line, `RUN ${words.join(' ').replace(/\s+/g, ' ')} # buildkit`, { deleted, hasPackages: installs })
}

/** The files of a bind mount. They count for the cache, but do not stay in the layer. */
function mountedBy(
  mount: string,
  stage: BuildStage,
  stages: BuildStage[],
  { context }: Build,
): { tree: Tree; key?: string | undefined } {
  const options = new Map(mount.split(',').map((pair) => pair.split('=') as [string, string]))
  if ((options.get('type') ?? 'bind') !== 'bind') return { tree: new Map() }
  const from = options.get('from')
  const other = from === undefined ? undefined : sourceStage(from, stage, stages)
  const source = joinContainerPath('/', options.get('source') ?? options.get('src') ?? '/')
  const target = joinContainerPath(
    stage.cwd,
    options.get('target') ?? options.get('dst') ?? options.get('destination') ?? '.',
  )
  const tree = from === undefined ? context : (other?.tree ?? new Map<string, string>())
  return { tree: copiedFrom(tree, source, target, false), key: other?.runKey }
}

/** Follows what `cd`, `rm` and `useradd` do, and reports commands that are sure to fail. Returns the deleted paths. */
function followCommands(script: string, line: number, stage: BuildStage, mounted: Tree): string[] {
  const deleted: string[] = []
  const fail = (message: string, help: string): number => stage.problems.push({ line, message, help })
  let cwd = stage.cwd
  for (const { text: command, program, words: argv } of (parseRunPipelines(script) ?? []).flat()) {
    const words = argv.slice(1)
    const paths = words.filter((word) => !word.startsWith('-')).map((word) => joinContainerPath(cwd, word))
    if (program === 'cd') cwd = paths[0] ?? cwd
    if (program === 'rm') deleted.push(...paths.flatMap((path) => pathsAt(stage.tree, path)))
    for (const path of deleted) stage.tree.delete(path)
    if (ADDS_USERS.test(program)) stage.users.push(...words)
    if (command.includes('/etc/passwd')) stage.users.push(...command.split(/[^\w-]+/))
    if (NEEDS_ROOT.test(program) && !isRoot(stage.user))
      fail(`${program}: Permission denied`, 'Only root may run it. Move this line above USER.')
    if (/^(user|group)add$/.test(program) && stage.base.includes('alpine') && !hasRun(stage, script, /\bshadow\b/))
      fail(`/bin/sh: ${program}: not found`, 'Alpine has `adduser -D NAME` instead.')
    const list = /\bpip[\d.]* install\b.* (?:-r|--requirement)[ =](\S+)/.exec(command)?.[1]
    if (list === undefined || stage.tree.has(joinContainerPath(cwd, list)) || mounted.has(joinContainerPath(cwd, list)))
      continue
    // A command or a here-document may have written the file.
    if (!hasRun(stage, script, /\b(export|compile|freeze|cp|mv)\b|>|<</))
      fail(
        `Could not open requirements file: ${joinContainerPath(cwd, list)} does not exist`,
        'Copy it there before this line.',
      )
  }
  return deleted
}

const hasRun = ({ layers }: BuildStage, script: string, pattern: RegExp): boolean =>
  [...layers.map(({ createdBy }) => createdBy), script].some((text) => pattern.test(text))

const isRoot = (user: string): boolean => /^(root|0|)(:|$)/.test(user)

/** A number needs no entry in /etc/passwd, but a name does. Only the users of Python's own images are known. */
export function checkUser({ base, user, users, problems }: BuildStage, line: number): void {
  const [name = ''] = user.split(':')
  if (/^\d*$/.test(name) || users.includes(name) || !/(^|\/)python(:|$)/.test(base)) return
  problems.push({
    line,
    message: `unable to find user ${name}: no matching entries in passwd file`,
    help: `Create the user before this line: RUN useradd ${name}`,
  })
}
