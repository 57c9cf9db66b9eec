import { runHosted, type HostCommand } from '../../../../shell/hosted.ts'
import { parseScript } from '../../../../shell/syntax/parser.ts'
import { ShellProblem } from '../../../../shell/syntax/tree.ts'
import type { Call } from '../../../../shell/system/call.ts'
import { Disk } from '../../../../shell/system/disk.ts'
import { Failure, limitationText } from '../../../../shell/system/errors.ts'
import { UnknownOption } from '../../../../shell/utilities/options.ts'
import { commandNamed, FILTERS, type Session } from './commands.ts'
import { curlInLab } from './curl.ts'
import { NOT_RUNNING, type LabAccess } from './lab-access.ts'
import type { Tone } from '../../../lab/stores/terminal-state.ts'

/** Builtins that scripts need, but that `help` does not list. */
const BUILTINS = ['true', 'false', ':', 'test', '[', 'read', 'export', 'unset', 'break', 'continue']
const PROJECT = '/project'

type Variables = Record<string, string>

/** [U46] Runs a line in the shell, with the lab's commands. Returns the variables for the next line. */
export async function runCommandLine(
  line: string,
  env: Variables,
  lab: LabAccess,
  session: Session,
): Promise<Variables> {
  checkSyntax(line)
  const screen = new Screen(lab)
  const files = Object.entries(lab.project()).map(([path, file]) => [`${PROJECT}/${path}`, file])
  try {
    const { variables } = await runHosted(
      { text: line, name: 'bash', dialect: 'bash', env, cwd: PROJECT },
      {
        disk: new Disk(Object.fromEntries(files), 0, ['/']),
        command: (name) =>
          FILTERS.includes(name) || BUILTINS.includes(name)
            ? undefined
            : withOwnErrors(commandOf(name, screen, lab, session)),
        write: (stream, text) => screen.write(stream, text),
        // The shell prints all other limitations itself.
        report: (limitation, place) => place === null && screen.say('error', limitationText(limitation)),
        now: lab.now,
        async sleepUntil(time) {
          screen.flush()
          if (!lab.isLive()) throw new Failure(`sleep waits for the lab's clock. ${NOT_RUNNING}`)
          await lab.wait(() => (lab.now() >= time ? true : null))
        },
      },
    )
    return variables
  } finally {
    screen.flush()
    // In a pipeline, another command may still be waiting.
    lab.interrupt()
  }
}

function checkSyntax(line: string): void {
  try {
    if (parseScript(line).body.some(({ background }) => background))
      throw new Failure('this terminal cannot run background jobs. If & is part of a URL, put the URL in quotes')
  } catch (error) {
    throw error instanceof ShellProblem ? new Failure(limitationText(error)) : error
  }
}

function commandOf(name: string, screen: Screen, lab: LabAccess, session: Session): HostCommand {
  if (name === 'curl') return curlInLab({ ...lab, say: (tone, text) => screen.say(tone, text) })
  return (call, wait) =>
    wait(async (flush) => {
      let status = 0
      const say = (tone: Tone, text: string): void => {
        if (tone === 'error') status = 1
        if (tone === 'table') screen.hasTable = true
        const stream = streamFor(tone, call)
        if (stream === null) return screen.say(tone, text)
        stream.write(`${text}\n`)
        flush()
      }
      return (await commandNamed(name).run!({ ...lab, say }, call.args, session, call.context.env)) ?? status
    })
}

/** Returns the pipe or the file to which output has been redirected; null if it goes to the screen. */
function streamFor(tone: Tone, call: Call): ReturnType<Call['stream']> | null {
  const stream = call.stream(tone === 'out' || tone === 'table' ? 1 : 2)
  return stream.route === 'stdout' || stream.route === 'stderr' ? null : stream
}

/** The messages of the lab's commands name the command themselves, and need no advice for scripts. */
const withOwnErrors = (command: HostCommand): HostCommand =>
  function* (call, wait) {
    try {
      const result = command(call, wait)
      return typeof result === 'object' ? yield* result : result
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      const message =
        error instanceof UnknownOption ? `${error.limitation.message}. It has: ${error.known.join(' ')}` : error.message
      call.err(`${message}\n`)
      return error.status
    }
  }

/** Turns the shell's two streams into the terminal's entries. */
class Screen {
  /** What a filter leaves of a table must not wrap either. */
  hasTable = false
  readonly #lab: LabAccess
  #pending: { tone: Tone; text: string } | null = null

  constructor(lab: LabAccess) {
    this.#lab = lab
  }

  write(stream: 'stdout' | 'stderr', text: string): void {
    // `curl -v` writes its headers to stderr, but they are no error.
    const tone = stream === 'stderr' && !text.startsWith('> ') ? 'error' : this.hasTable ? 'table' : 'out'
    if (this.#pending?.tone !== tone) this.flush()
    if (this.#pending === null) queueMicrotask(() => this.flush())
    this.#pending = { tone, text: (this.#pending?.text ?? '') + text }
  }

  say(tone: Tone, text: string): void {
    this.flush()
    this.#lab.say(tone, text)
  }

  flush(): void {
    const pending = this.#pending
    this.#pending = null
    if (pending) this.#lab.say(pending.tone, pending.text.replaceAll('\r\n', '\n').replace(/\n$/, ''))
  }
}
