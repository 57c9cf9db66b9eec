import { interpolate, lookupIn, type Variables } from '../compose/interpolate.ts'
import { instructionsIn, type Instruction } from './instructions.ts'
import type { Copied, Install, ProtocRun } from '../../contract/lab.ts'
import { joined } from '../paths.ts'
import type { Problems } from '../problems.ts'
import { readyIn, servesWsgi } from '../images/fastapi-images.ts'
import { imageProblem } from '../images/supported.ts'
import { effectsOf } from './run-lines.ts'

/**
 * The parts of a Dockerfile that matter to a lab: where the project's files are, and what a container starts. Commands
 * in RUN lines are not run.
 */
export interface Image {
  /** The base image of the last stage. */
  base: string
  cwd: string
  environment: Variables
  copies: Copied[]
  entrypoint: string[] | null
  command: string[] | null
  healthcheck: Instruction | null
  interrupts: boolean
  /** Empty folders that the Dockerfile creates. */
  folders: string[]
  /** Commands in RUN lines that may have created files, which a lab does not have. */
  missing: { line: number; command: string }[]
  /** What is copied from stages without Python. A lab has only those of its files that are the project's own. */
  unbuilt: { line: number; base: string; path: string }[]
  protoc: (Omit<ProtocRun, 'place'> & { line: number })[]
  /** Commands that install Python packages. */
  installs: Omit<Install, 'file'>[]
  /** The lines of the last stage's commands, for messages. */
  line: number
}

interface BuildChoice {
  args: Variables
  target: string | undefined
}

/** Docker's default shell. */
export const SHELL = ['/bin/sh', '-c']
export const PATH = '/usr/local/bin:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin'

interface Stage extends Image {
  name: string
  args: Variables
  shell: string[]
  /** Whether `command` is from a CMD of this stage, not from its base. */
  hasOwnCommand: boolean
}

/**
 * Reads a Dockerfile as `docker build` would, but without building: FROM, ARG, ENV, WORKDIR, COPY, ADD, CMD,
 * ENTRYPOINT, HEALTHCHECK, STOPSIGNAL. `context` is its folder in the workspace. Source:
 * https://docs.docker.com/reference/dockerfile/
 */
export function readDockerfile(
  text: string,
  context: string,
  { args, target }: BuildChoice,
  problems: Problems,
): Image | null {
  const global: Variables = {}
  const stages: Stage[] = []
  for (const instruction of instructionsIn(text)) {
    const { name, rest, line } = instruction
    const stage = stages.at(-1)
    if (name === 'FROM') stages.push(begin(instruction, stages, global))
    else if (name === 'ARG')
      declare(rest, stage ? stage.args : global, stage ? { ...global, ...args } : args, stage !== undefined)
    else if (stage) read(instruction, stage, stages, context, problems)
    else
      problems.add(
        { line },
        '',
        `${name} comes before the first FROM`,
        'A Dockerfile begins with FROM, such as FROM python:3.14-slim.',
      )
  }
  const last = target === undefined ? stages.at(-1) : stages.find(({ name }) => name === target.toLowerCase())
  if (last) return last
  problems.add(
    { line: 1 },
    '',
    target === undefined ? 'there is no FROM' : `there is no stage "${target}"`,
    'Name a stage of the Dockerfile: FROM python:3.14-slim AS name.',
  )
  return null
}

function begin({ rest, line }: Instruction, stages: Stage[], global: Variables): Stage {
  const [image = '', as, name = ''] = expand(rest, global)
    .split(/\s+/)
    .filter((word) => !word.startsWith('--'))
  const base = stages.find((stage) => stage.name === image.toLowerCase())
  const own = { name: as?.toLowerCase() === 'as' ? name.toLowerCase() : '', args: {}, line, hasOwnCommand: false }
  if (base)
    return {
      ...base,
      ...own,
      environment: { ...base.environment },
      copies: [...base.copies],
      folders: [...base.folders],
      missing: [...base.missing],
      unbuilt: [...base.unbuilt],
      protoc: [...base.protoc],
      installs: [...base.installs],
    }
  const ready = readyIn(image)
  const gunicorn = { line, cwd: ready.cwd, words: ['pip', 'install', 'gunicorn'], copies: [] }
  return {
    ...own,
    base: image,
    ...ready,
    copies: [],
    entrypoint: null,
    healthcheck: null,
    interrupts: false,
    shell: SHELL,
    folders: [],
    missing: [],
    unbuilt: [],
    protoc: [],
    installs: servesWsgi(ready.environment) ? [gunicorn] : [],
  }
}

/** Reads `ARG NAME` or `ARG NAME=default`. Compose's `build.args` take precedence. */
export function declare(rest: string, into: Variables, given: Variables, hasGlobals: boolean): void {
  for (const [name, value] of pairsIn(rest)) {
    const known = lookupIn(given)(name)
    if (known !== undefined) into[name] = known
    else if (value !== null) into[name] = expand(value, into)
    else if (!hasGlobals) into[name] = ''
  }
}

function read(instruction: Instruction, stage: Stage, stages: Stage[], context: string, problems: Problems): void {
  const { name, rest, line } = instruction
  const variables = { PATH, ...stage.args, ...stage.environment }
  switch (name) {
    case 'ENV':
      // Every value in a line sees the variables as they were before that line.
      Object.assign(
        stage.environment,
        Object.fromEntries(pairsIn(rest).map(([key, value]) => [key, expand(value ?? '', variables)])),
      )
      return
    case 'WORKDIR':
      stage.cwd = joined(stage.cwd, expand(rest, variables))
      return
    case 'COPY':
    case 'ADD':
      stage.copies.push(...copiesOf(instruction, variables, stage, stages, context, problems))
      return
    case 'CMD':
      stage.command = wordsOf(rest, stage.shell)
      stage.hasOwnCommand = true
      return
    // An ENTRYPOINT cancels the command of the base image.
    case 'ENTRYPOINT':
      stage.entrypoint = wordsOf(rest, stage.shell)
      if (!stage.hasOwnCommand) stage.command = null
      return
    case 'SHELL':
      stage.shell = wordsOf(rest, SHELL)
      return
    case 'HEALTHCHECK':
      stage.healthcheck = /^none$/i.test(rest) ? null : instruction
      return
    case 'STOPSIGNAL':
      stage.interrupts = /^(SIGINT|2)$/.test(rest)
      return
    case 'RUN': {
      const { folders, unknown, installs, protoc } = effectsOf(
        jsonWords(rest)?.map(quoted).join(' ') ?? expand(rest, variables),
        stage.cwd,
      )
      stage.folders.push(...folders)
      stage.missing.push(...unknown.map((command) => ({ line, command })))
      stage.protoc.push(...protoc.map((run) => ({ line, ...run })))
      stage.installs.push(...installs.map((words) => ({ line, cwd: stage.cwd, words, copies: [...stage.copies] })))
      return
    }
    case 'VOLUME':
      stage.folders.push(...(jsonWords(rest) ?? rest.split(/\s+/)).map((path) => joined('/', expand(path, variables))))
      return
    case 'EXPOSE':
    case 'LABEL':
    case 'USER':
    case 'ONBUILD':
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

const quoted = (word: string): string => (/\s/.test(word) ? JSON.stringify(word) : word)

/** The JSON form is used as it is. Any other form is run by the shell. */
export function wordsOf(rest: string, shell: string[]): string[] {
  const words = jsonWords(rest)
  return words ?? [...shell, rest]
}

export function jsonWords(text: string): string[] | null {
  if (!text.startsWith('[')) return null
  try {
    const words: unknown = JSON.parse(text)
    return Array.isArray(words) && words.every((word) => typeof word === 'string') ? words : null
  } catch {
    return null
  }
}

// -- COPY
// --------------------------------------------------------------------------------------------------------------------
function copiesOf(
  { rest, line }: Instruction,
  variables: Variables,
  stage: Stage,
  stages: Stage[],
  context: string,
  problems: Problems,
): Copied[] {
  const [flags, plain] = splitFlags(rest)
  const paths = (jsonWords(plain) ?? plain.split(/\s+/)).map((word) => expand(word, variables))
  const target = paths.pop() ?? ''
  if (paths.length === 0) {
    problems.add({ line }, '', 'COPY needs a source and a target', 'For example: COPY . .')
    return []
  }
  const other = stages.find(({ name }, i) => name === flags['from']?.toLowerCase() || String(i) === flags['from'])
  // Files from another image are programs and packages, which a lab has. A heredoc and a URL are not files of the
  // project.
  if ((flags['from'] !== undefined && !other) || paths.some((path) => /^<<|^(https?|git):/.test(path))) return []
  // The copied files may be the installed packages.
  if (other) stage.installs.push(...other.installs)
  // What protoc has generated in another stage is not among that stage's files.
  for (const { line, words } of other?.protoc ?? [])
    stage.missing.push({ line, command: `python -m grpc_tools.protoc ${words.join(' ')}` })
  const folder = joined(stage.cwd, target)
  // The working directory exists, so a file is copied into it.
  const many = target.endsWith('/') || paths.length > 1 || folder === stage.cwd
  if (!other) return paths.map((path) => ({ from: below(context, path), to: folder, ...(many ? { into: true } : {}) }))
  // A stage such as a front end's makes its files with tools that a lab does not have.
  if (imageProblem(other.base)?.isOther) {
    stage.unbuilt.push({ line, base: other.base, path: folder })
    if (many || !/\.\w+$/.test(folder)) stage.folders.push(folder)
  }
  return paths.flatMap((path) => fromStage(other, joined('/', path), folder, many))
}

/** The files that another stage has at a path, or below it. */
function fromStage(stage: Stage, path: string, target: string, many: boolean): Copied[] {
  return stage.copies.flatMap(({ from, to, into }) => {
    if (to === path || path === '/')
      return [{ from, to: target + (path === '/' && to !== '/' ? to : ''), ...(into || many ? { into: true } : {}) }]
    if (path.startsWith(to === '/' ? '/' : `${to}/`))
      return [{ from: below(from, path.slice(to.length)), to: target, ...(many ? { into: true } : {}) }]
    return to.startsWith(`${path}/`) ? [{ from, to: target + to.slice(path.length), ...(into ? { into } : {}) }] : []
  })
}

const below = (folder: string, path: string): string =>
  [folder, ...path.split('/')].filter((step) => step !== '' && step !== '.').join('/')

// -- small ones
// ----------------------------------------------------------------------------------------------------------------
/** Splits the options from the arguments: `--from=builder --chown=app a b` */
export function splitFlags(rest: string): [Record<string, string>, string] {
  const flags: Record<string, string> = {}
  let left = rest
  for (let match = /^--([a-z-]+)(?:=(\S*))?\s+/.exec(left); match; match = /^--([a-z-]+)(?:=(\S*))?\s+/.exec(left)) {
    flags[match[1]!] = match[2] ?? ''
    left = left.slice(match[0].length)
  }
  return [flags, left]
}

/** Replaces variables. Unset ones are empty, as in `docker build`. */
export const expand = (text: string, variables: Variables): string =>
  interpolate(text.replace(/\\\$/g, '$$$$'), (name) => lookupIn(variables)(name) ?? '').text

/** Parses `A=1 B="two words"`, or the old form `A 1`. null: a name without a value. */
export function pairsIn(rest: string): [string, string | null][] {
  const old = /^([A-Za-z_][\w.-]*)\s+([^=]*)$/s.exec(rest)
  if (old && !/^\S+\s+\S+=/.test(rest)) return [[old[1]!, old[2]!.trim()]]
  return [...rest.matchAll(/([A-Za-z_][\w.-]*)(?:=("(?:[^"\\]|\\.)*"|'[^']*'|(?:\\.|[^\s\\])*))?/gs)].map(
    ([, name, value]) => [
      name!,
      value === undefined
        ? null
        : value.startsWith("'")
          ? value.slice(1, -1).replaceAll('$', '$$')
          : value.replace(/^"|"$/g, '').replace(/\\([^$])/gs, '$1'),
    ],
  )
}
