import type { Variables } from '../compose/interpolate.ts'
import { parseInstructions, splitFlags, splitName, parseCommandForm, type Instruction } from './instructions.ts'
import type { Image, Stage } from './image.ts'
import { joinContainerPath } from '../paths.ts'
import type { Problems } from '../problems.ts'
import { sizeOfSource, spend, VALUE_SIZE } from '../read-budget.ts'
import { getImageDefaults, servesWsgi } from '../images/fastapi-images.ts'
import { imageProblem } from '../images/supported.ts'
import { copyFiles, hasFolder, type Context } from './copy-files.ts'
import { readCopyLine } from './copy-line.ts'
import { contextTree } from './layer-files.ts'
import { isSystemWide } from './install-locations.ts'
import { inferRunEffects } from './run-effects.ts'
import { Scope } from './scope.ts'
import { WordProblem } from './word-expansion.ts'

interface BuildChoice {
  args: Variables
  target: string | undefined
  /** The workspace files that .dockerignore lets through. Options such as `COPY --exclude` need them. */
  paths?: readonly string[]
}

/** Docker's default shell. */
export const SHELL = ['/bin/sh', '-c']

const EXAMPLES: Record<string, string> = {
  ENV: 'ENV NAME="two words" PORT=${PORT:-8000}',
  ARG: 'ARG NAME="two words"',
  COPY: 'COPY . .',
  ADD: 'ADD . .',
}

/**
 * [P33] Reads a Dockerfile as `docker build` would, but without building. `folder` is its context in the workspace.
 * Source: https://docs.docker.com/reference/dockerfile/
 */
export function readDockerfile(
  text: string,
  folder: string,
  { args, target, paths = [] }: BuildChoice,
  problems: Problems,
): Image | null {
  if (!spend(problems, sizeOfSource(text))) return null
  const global = new Scope(args)
  const context = { folder, tree: contextTree(paths, folder) }
  const stages: Stage[] = []
  const mistakes: Stage['mistakes'] = []
  let isCutShort = false
  const apply = (instruction: Instruction): void => {
    const { name, line, heredocs } = instruction
    const stage = stages.at(-1)
    isCutShort ||= !spend(problems, sizeOfInstruction(instruction, stage?.scope ?? global, stages, context), { line })
    if (isCutShort) return
    const open = heredocs.find(({ isClosed }) => !isClosed)?.name
    if (open !== undefined)
      problems.add({ line }, '', `the here-document ${open} never ends`, `End it with a line that has only ${open}.`)
    try {
      if (name === 'FROM') {
        const { begun, triggers } = begin(instruction, stages, global)
        stages.push(begun)
        triggers.forEach(apply)
      } else if (name === 'ARG') (stage?.scope ?? global).declare(instruction)
      else if (stage) read(instruction, stage, stages, context, problems)
      else
        problems.add(
          { line },
          '',
          `${name} comes before the first FROM`,
          'A Dockerfile begins with FROM, such as FROM python:3.14-slim.',
        )
    } catch (error) {
      if (!(error instanceof WordProblem)) throw error
      const help = `Docker refuses this line, too.${EXAMPLES[name] ? ` For example: ${EXAMPLES[name]}` : ''}`
      const list = stage && name !== 'FROM' ? stage.mistakes : mistakes
      list.push({ line, message: `${name} cannot be read: ${error.message}`, help })
    }
  }
  parseInstructions(text).forEach(apply)
  if (isCutShort) return null
  const last = target === undefined ? stages.at(-1) : stages.find(({ name }) => name === target.toLowerCase())
  const built = new Set(last ? [last] : [])
  for (const stage of built) for (const needed of stage.needs) built.add(needed)
  for (const { line, message, help } of [...mistakes, ...[...built].flatMap((stage) => stage.mistakes)])
    problems.add({ line }, '', message, help)
  if (last) return { ...last, environment: last.scope.environment }
  problems.add(
    { line: 1 },
    '',
    target === undefined ? 'there is no FROM' : `there is no stage "${target}"`,
    'Name a stage of the Dockerfile: FROM python:3.14-slim AS name.',
  )
  return null
}

/** The most that an instruction can write out: each `$` may repeat the longest variable, and each word what a stage has copied. */
function sizeOfInstruction(instruction: Instruction, { variables }: Scope, stages: Stage[], { tree }: Context): number {
  const text = JSON.stringify(instruction)
  const values = Object.values(variables)
  const longest = values.reduce((most, { length }) => Math.max(most, length), 0)
  // One rule for each file of the context is no repetition.
  const repeated = stages.reduce((most, { copies }) => Math.max(most, copies.length - tree.size), 0)
  const copied = values.length / 2 + stages.length + repeated * text.split(' ').length
  return text.length + longest * (text.split('$').length - 1) + VALUE_SIZE * copied
}

/** The image of a FROM line, and the name of its stage. */
export function readFrom(instruction: Instruction, global: Scope): { image: string; name: string } {
  const [image = '', as, name = ''] = splitFlags(instruction.rest)[1].split(/\s+/)
  return { image: global.expand(image, instruction), name: as?.toLowerCase() === 'as' ? name.toLowerCase() : '' }
}

function begin(instruction: Instruction, stages: Stage[], global: Scope): { begun: Stage; triggers: Instruction[] } {
  const { line } = instruction
  const { image, name } = readFrom(instruction, global)
  const base = stages.find((stage) => stage.name !== '' && stage.name === image.toLowerCase())
  const own = { name, line, hasOwnCommand: false, triggers: [], mistakes: [], needs: base ? [base] : [] }
  if (base) {
    const begun = {
      ...base,
      ...own,
      scope: base.scope.inherited(),
      copies: [...base.copies],
      folders: [...base.folders],
      knownFolders: [...base.knownFolders],
      missing: [...base.missing],
      unbuilt: [...base.unbuilt],
      protoc: [...base.protoc],
      installs: [...base.installs],
      installed: new Set(base.installed),
      systemWide: new Set(base.systemWide),
      written: { ...base.written },
      unapplied: [...base.unapplied],
      absent: [...base.absent],
    }
    return { begun, triggers: base.triggers }
  }
  const ready = getImageDefaults(image)
  const gunicorn = { line, cwd: ready.cwd, words: ['pip', 'install', 'gunicorn'], copies: [] }
  const begun: Stage = {
    ...own,
    base: image,
    ...ready,
    scope: global.ofImage(ready.environment),
    copies: [],
    entrypoint: null,
    healthcheck: null,
    interrupts: false,
    shell: SHELL,
    folders: [],
    knownFolders: ['/bin', '/etc', '/home', '/opt', '/root', '/srv', '/tmp', '/usr/bin', '/usr/local/bin', '/usr/src'],
    missing: [],
    unbuilt: [],
    protoc: [],
    installs: servesWsgi(ready.environment) ? [gunicorn] : [],
    installed: new Set(),
    systemWide: new Set(),
    // Only Python's own images are known to have no packages.
    isOpaque:
      !/^((.*\/)?library\/|docker\.io\/)?python([:@]|$)|astral(-sh)?\/uv\b/.test(image) &&
      !imageProblem(image)?.isOther,
    hasVirtualEnvironment: false,
    written: {},
    unapplied: [],
    absent: [],
    user: null,
  }
  return { begun, triggers: [] }
}

function read(instruction: Instruction, stage: Stage, stages: Stage[], context: Context, problems: Problems): void {
  const { name, rest, line } = instruction
  const { scope } = stage
  switch (name) {
    case 'ENV':
      scope.set(instruction)
      return
    case 'WORKDIR':
      stage.cwd = joinContainerPath(stage.cwd, scope.expand(rest, instruction))
      stage.knownFolders.push(stage.cwd)
      return
    case 'COPY':
    case 'ADD': {
      const copy = readCopyLine(instruction, scope, stage.cwd, (path) => hasFolder(stage, path, context))
      const other = stages
        .slice(0, -1)
        .find((one, i) => one.name === copy.from?.toLowerCase() || String(i) === copy.from)
      if (other) stage.needs.push(other)
      return copyFiles(copy, instruction, stage, other, context)
    }
    case 'CMD':
      stage.command = parseCommandForm(rest, stage.shell)
      stage.hasOwnCommand = true
      return
    // An ENTRYPOINT cancels the command of the base image.
    case 'ENTRYPOINT':
      stage.entrypoint = parseCommandForm(rest, stage.shell)
      if (!stage.hasOwnCommand) stage.command = null
      return
    case 'SHELL':
      stage.shell = parseCommandForm(rest, SHELL)
      return
    case 'HEALTHCHECK':
      stage.healthcheck = /^none$/i.test(rest) ? null : instruction
      return
    case 'STOPSIGNAL': {
      const signal = scope.expand(rest, instruction)
      stage.interrupts = /^((SIG)?INT|2)$/i.test(signal)
      if (!stage.interrupts && !/^((SIG)?TERM|15)$/i.test(signal))
        stage.unapplied.push({ line, message: `a lab stops this service with SIGTERM instead of ${signal}` })
      return
    }
    case 'RUN':
      return run(instruction, stage)
    case 'VOLUME':
      stage.folders.push(...scope.paths(instruction).map((path) => joinContainerPath('/', path)))
      return
    case 'USER': {
      const user = scope.expand(rest, instruction)
      stage.user = /^(root|0|)(:|$)/.test(user) ? null : { line, name: user }
      return
    }
    case 'ONBUILD': {
      const trigger = splitName(rest)
      if (/^(ONBUILD|FROM|MAINTAINER)$/.test(trigger.name)) throw new WordProblem(`${trigger.name} may not follow it`)
      stage.triggers.push({ ...instruction, ...trigger })
      return
    }
    case 'EXPOSE':
    case 'LABEL':
    case 'MAINTAINER':
      return
    default:
      problems.add(
        { line },
        '',
        `${name} is not a Dockerfile instruction`,
        'Check the spelling. A line that continues ends in a backslash.',
      )
  }
}

/** Scripts, and package managers whose lists a lab does not read. */
const MAY_INSTALL =
  /\.sh\b|\b(make|just|task|invoke|conda|mamba|micromamba|hatch|rye|pixi|xargs|easy_install|bootstrap)\b|\b(uv|poetry|pdm|pipenv|pip[\d.]*)[ -](add|run|update|export|requirements|compile|wheel)\b|\bpy(thon)?3?-(?!dev|pip|venv|setuptools|wheel)/

function run(instruction: Instruction, stage: Stage): void {
  const { line } = instruction
  const script = stage.scope.script(instruction)
  const { folders, unknown, installs, protoc } = inferRunEffects(script, stage.cwd)
  stage.folders.push(...folders)
  stage.missing.push(...unknown.map((command) => ({ line, command })))
  stage.protoc.push(...protoc.map((one) => ({ line, ...one })))
  stage.hasVirtualEnvironment ||= /\b(venv|virtualenv)\b/.test(script)
  stage.isOpaque ||= MAY_INSTALL.test(
    script.replaceAll(/https?:\S+|\b(chmod|chown|sed|dos2unix|apt-get|apk) (?![^&;\n]*\bpy)[^&;\n]*/g, ''),
  )
  for (const { words, cwd } of installs) {
    const install = { line, cwd, words: withDocuments(words, cwd, stage), copies: [...stage.copies] }
    stage.installs.push(install)
    stage.installed.add(install)
    if (isSystemWide(words, script, stage.scope.variables, stage)) stage.systemWide.add(install)
  }
}

/** Replaces `-r FILE` by its requirements if a here-document has written the file. */
function withDocuments(words: readonly string[], cwd: string, { written }: Stage): string[] {
  const listAt = (i: number): string | undefined =>
    /^(-r|--requirement)$/.test(words[i] ?? '') ? written[joinContainerPath(cwd, words[i + 1] ?? '')] : undefined
  return words.flatMap((word, i) =>
    listAt(i) === undefined ? (listAt(i - 1) === undefined ? [word] : []) : (listAt(i)!.match(/^\w[^#\n]*/gm) ?? []),
  )
}

/**
 * The image of another language in which the program was built, if the last stage is only a bare system around it, as
 * for Go.
 */
export function findBuilderImage({ base, unbuilt, installs, copies, command, entrypoint }: Image): string | undefined {
  const isBare = /(^|\/)(scratch|alpine|busybox|debian|ubuntu|ubi\d*(-\w+)?)([:@]|$)|distroless\/(?!python)/.test(base)
  const words = [...(entrypoint ?? []), ...(command ?? []), ...copies.map(({ from }) => from)]
  return isBare && installs.length === 0 && !words.some((word) => /python|\.py\b/.test(word))
    ? unbuilt[0]?.base
    : undefined
}
