import { containerPath } from '../../contract/container.ts'
import { workspacePath } from '../../contract/copy-sources.ts'
import type { Files } from '../../contract/files.ts'
import type { CopyRule, ScriptProgram, ShellImage } from '../../contract/lab.ts'
import { needsShell } from '../../shell/execute.ts'
import { UNSUPPORTED_BUILTINS } from '../../shell/interpreter/builtins.ts'
import { SHELLS } from '../../shell/interpreter/start-shell.ts'
import { dryRunCommand, type DryRunResult } from '../../shell/dry-run.ts'
import { parseScript } from '../../shell/syntax/parser.ts'
import { getLiteralText, ShellProblem } from '../../shell/syntax/tree.ts'
import { Disk, baseName } from '../../shell/system/disk.ts'
import type { ScriptLocation as ScriptPlace } from '../../shell/system/messages.ts'
import { getMissingCommandAdvice } from '../../shell/utilities/missing-commands.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import type { Variables } from '../compose/interpolate.ts'
import type { SourceLocation, Problems } from '../problems.ts'

/** What a command finds in its container. `copies`: where the workspace's files are, including mounted ones. */
export interface Container {
  files: LabFiles
  copies: readonly CopyRule[]
  /** Files that the Dockerfile itself holds, by their paths. */
  written?: Readonly<Record<string, string>>
  folders: readonly string[]
  environment: Variables
  cwd: string
  image: ShellImage
}

/** `error`: the command cannot run. `lacking`: one step of it cannot. `differs`: it runs here, but not in Docker. */
export interface Remark {
  kind: 'error' | 'lacking' | 'differs'
  place: SourceLocation
  message: string
  help: string
  isMissingFile?: true
}

interface CommandReading {
  /** The Python programs that it starts if all goes well; null if it is such a program itself. */
  programs: ScriptProgram[] | null
  /** The commands that its scripts name, also in the branches that are not taken. */
  commands: string[]
  remarks: Remark[]
}

export const formatRemark = ({ place, message, help }: Omit<Remark, 'kind'>, { file }: Problems): string =>
  `${place.from?.file ?? file}:${place.line}: ${message}. ${help}`

/** A rehearsal does not look into binary files, which may be large. */
const BINARY = { base64: '/w==' }

/**
 * Finds out what a command would run, and what a lab cannot do for it. `place`: where the command is written.
 * `isServer`: it runs in the image of a server, which has programs of its own.
 */
export function readCommand(
  argv: readonly string[],
  container: Container,
  place: SourceLocation,
  isServer = false,
): CommandReading {
  const { files, copies, folders, environment, cwd, image } = container
  const placed: Files = Object.fromEntries([cwd, ...folders].map((folder) => [`${folder}/`, '']))
  for (const copied of copies)
    for (const [path, content] of Object.entries(files)) {
      const target = containerPath(copied, path)
      if (target !== null) placed[target] = typeof content === 'string' ? content : BINARY
    }
  Object.assign(placed, container.written)
  if (!needsShell(argv, Object.keys(placed))) return { programs: null, commands: [], remarks: [] }
  const env = { HOME: '/root', ...environment }
  const { programs, complaints, scripts, exit } = dryRunCommand(
    { argv: [...argv], env, cwd, image, ...(isServer ? { hasEveryProgram: true } : {}) },
    new Disk(placed, 0),
  )
  const placeOf = (at: ScriptPlace | null): SourceLocation => {
    const file = at?.file ? workspacePath(copies, at.file, Object.keys(files)) : null
    return file === null ? place : { line: at!.line, from: { file, base: '' } }
  }
  const read = scripts.map((script) => readScript(script, (line) => placeOf({ file: script.file, line })))
  const remarks = read.flatMap((one) => one.remarks)
  if (exit?.isRecursion && programs.length === 0)
    remarks.push({
      kind: 'error',
      place,
      message: 'scripts call each other endlessly',
      help: 'Remove one of these calls.',
    })
  for (const { message, help, isMissingFile, place: at } of complaints) {
    // A shell that has found no script to read.
    const isFatal = scripts.length === 0 && SHELLS.includes(baseName(argv[0]!))
    if (!remarks.some((remark) => remark.message === message))
      remarks.push({
        kind: isFatal ? 'error' : 'lacking',
        place: placeOf(at),
        message,
        help,
        ...(isMissingFile && { isMissingFile }),
      })
  }
  return {
    programs: programs.map((one) => ({ argv: one.argv, cwd: one.cwd, environment: one.env })),
    commands: read.flatMap((one) => one.commands),
    remarks,
  }
}

/** Looks through a whole script, including the branches that the rehearsal has not taken. */
function readScript(
  { text, dialect }: DryRunResult['scripts'][number],
  placeOf: (line: number) => SourceLocation,
): Omit<CommandReading, 'programs'> {
  try {
    const { commands, bashisms } = parseScript(text)
    const functions = new Set(text.match(/(?<=function )[\w-]+|(?<![\w-])[\w-]+(?= ?\(\))/g))
    const remarks: Remark[] = []
    const names: string[] = []
    for (const { line, words } of commands) {
      const [first = '', ...rest] = words.map((word) => getLiteralText(word) ?? '')
      const name = baseName(first === 'exec' ? (rest[0] ?? '') : first)
      names.push(name)
      const advice = getMissingCommandAdvice(name)
      const isDefined = functions.has(name)
      if (advice !== null && !isDefined)
        remarks.push({ kind: 'lacking', place: placeOf(line), message: `a lab has no \`${name}\``, help: advice })
      if (UNSUPPORTED_BUILTINS.includes(first) && !isDefined)
        remarks.push({
          kind: 'lacking',
          place: placeOf(line),
          message: `a lab's shell has no \`${name}\``,
          help: 'Write this step in another way, or as a Python script.',
        })
      if (first === 'source' || first === 'declare') bashisms.push({ line, what: first })
      if (/^(\[|test)$/.test(first) && rest.includes('==')) bashisms.push({ line, what: '== in a test' })
    }
    const [bashism] = dialect === 'dash' ? bashisms.sort((a, b) => a.line - b.line) : []
    if (bashism)
      remarks.push({
        kind: 'differs',
        place: placeOf(bashism.line),
        message: `${bashism.what} works in a lab, but not in the image's sh, which is dash`,
        help: 'Run this with bash: #!/bin/bash, or bash -c "...".',
      })
    return { commands: names, remarks }
  } catch (error) {
    if (!(error instanceof ShellProblem)) throw error
    return {
      commands: [],
      remarks: [{ kind: 'error', place: placeOf(error.line), message: error.message, help: error.help }],
    }
  }
}

/** Which shells an image has. Python's images up to 3.5, and those named after Debian 10 or earlier, have bash 5.0 or earlier. */
export function classifyShellImage(image: string): ShellImage {
  if (/alpine|busybox/.test(image)) return 'alpine'
  return /buster|stretch|jessie|^python:(2|3\.[0-5])\b/.test(image) ? 'old-debian' : 'debian'
}
