import { SHELLS } from '../../shell/interpreter/start-shell.ts'
import { parseScript } from '../../shell/syntax/parser.ts'
import { ShellProblem, type Command, type List, type Word } from '../../shell/syntax/tree.ts'
import { baseName } from '../../shell/system/disk.ts'

/** A simple command of a RUN line. */
export interface RunCommand {
  /** As it is written, on one line. */
  text: string
  /** The file name of its program; '' if it only sets variables. */
  program: string
  /** Its words without quotes, from the program on. An expansion, whose value is unknown, is `$`. */
  words: string[]
  /** Whether its output is redirected to a file. */
  writesFile: boolean
}

/**
 * The pipelines of a RUN line, in all its branches, and within `sh -c "..."` and `RUN <<EOF`. Returns null if the shell
 * cannot parse the line.
 */
export function parseRunPipelines(script: string): RunCommand[][] | null {
  try {
    // The shell cannot run a process substitution, but here nothing runs.
    return pipelinesOf(parseScript(script.replaceAll(/(?<=\s)<\(/g, '$(')).body)
  } catch (error) {
    if (error instanceof ShellProblem) return null
    throw error
  }
}

const textOf = (word: Word): string => word.map((part) => (part.kind === 'text' ? part.text : '$')).join('')

const pipelinesOf = (list: List): RunCommand[][] =>
  list
    .flatMap(({ pipelines }) => pipelines)
    .flatMap(({ commands }) => {
      const nested = commands.map(nestedIn)
      const own = commands.flatMap((command, i) =>
        command.kind === 'simple' && !nested[i] ? [runCommandOf(command)] : [],
      )
      return [...(own.length > 0 ? [own] : []), ...nested.flatMap((pipelines) => pipelines ?? [])]
    })

/** The pipelines inside a command; null for a simple command that holds none. */
function nestedIn(command: Command): RunCommand[][] | null {
  switch (command.kind) {
    case 'simple': {
      const { program, words } = runCommandOf(command)
      if (SHELLS.includes(program) && /^-\w*c$/.test(words.at(-2) ?? '')) return parseRunPipelines(words.at(-1)!)
      const document = command.redirects.find(({ operator }) => operator === '<<')
      return document && (program === '' || SHELLS.includes(program))
        ? parseRunPipelines(textOf(document.target))
        : null
    }
    case 'if':
      return pipelinesOf([
        ...command.branches.flatMap(({ condition, body }) => [...condition, ...body]),
        ...command.otherwise,
      ])
    case 'case':
      return pipelinesOf(command.branches.flatMap(({ body }) => body))
    case 'while':
    case 'until':
      return pipelinesOf([...command.condition, ...command.body])
    case 'function':
      return nestedIn(command.body)
    case 'conditional':
    case 'arithmetic':
      return []
    default:
      return pipelinesOf(command.body)
  }
}

function runCommandOf({ text, words: written, redirects }: Extract<Command, { kind: 'simple' }>): RunCommand {
  const all = written.map(textOf)
  const first = all.findIndex((word) => !/^(sudo$|[A-Za-z_]\w*=)/.test(word))
  const words = first < 0 ? [] : all.slice(first)
  return {
    text: text.replace(/\s+/g, ' '),
    program: baseName(words[0] ?? ''),
    words,
    writesFile: redirects.some(
      ({ fd, operator, target }) => fd === 1 && /^&?>>?$/.test(operator) && !textOf(target).startsWith('/dev/'),
    ),
  }
}
