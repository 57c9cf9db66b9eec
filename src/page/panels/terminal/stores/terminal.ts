import { createStore } from 'zustand/vanilla'
import type { RunStore } from '../../../lab/stores/run/state.ts'
import type { SettingsStore } from '../../../shared/stores/settings.ts'
import type { WorkspaceStore } from '../../../lab/stores/workspace.ts'
import type { Session } from './commands.ts'
import { completeCommandLine } from './complete.ts'
import type { Tone, TerminalStore, TerminalState } from '../../../lab/stores/terminal-state.ts'
import { Failure } from '../../../../shell/system/errors.ts'
import type { TestedLesson } from './pytest.ts'
import { evaluate } from './python.ts'
import { Interrupted, openLabAccess, type TerminalPorts } from './lab-access.ts'
import { runCommandLine } from './run-in-shell.ts'

/** The maximum number of lines to keep. */
const MAX_LINES = 2000
const MAX_HISTORY = 200
const PROMPT = '$'

/** Creates a lesson's terminal. It exists as long as the lesson is open; its history is kept. */
export function createTerminal(
  run: RunStore,
  workspace: WorkspaceStore,
  settings: SettingsStore,
  ports: TerminalPorts,
  lesson: TestedLesson,
): TerminalStore {
  let ids = 0
  let variables: Record<string, string> = {}
  /** The open console, and the lines of its unfinished block. */
  let console: { process: string; block: string[] } | null = null

  return createStore<TerminalState>()((set, get, { subscribe }) => {
    const say = (tone: Tone, text: string, prompt = '') => {
      set({ lines: [...get().lines, { id: ++ids, tone, prompt, text }].slice(-MAX_LINES) })
    }
    const lab = openLabAccess(run, workspace, say, ports, lesson)
    const session: Session = {
      clear: () => set({ lines: [] }),
      history: () => get().history,
      enterConsole(process) {
        console = { process, block: [] }
        set({ prompt: promptOf() })
      },
    }
    const promptOf = () => (console === null ? PROMPT : console.block.length > 0 ? '...' : `${console.process} >>>`)
    const leave = () => {
      if (console === null) return
      console = null
      set({ prompt: promptOf() })
    }

    const idle = () =>
      new Promise<void>((resolve) => {
        const unsubscribe = subscribe(({ busy }) => {
          if (busy) return
          unsubscribe()
          resolve()
        })
      })

    // A console closes when its process or the lab ends.
    run.subscribe(() => {
      if (console === null || get().busy || lab.runs(console.process)) return
      const { process } = console
      leave()
      say(
        'note',
        lab.isLive()
          ? `${process} has exited. You are back in the lab's shell.`
          : 'The lab has stopped. You are back in its shell.',
      )
    })

    async function pythonLine(line: string): Promise<void> {
      const { process, block } = console!
      if (block.length === 0 && /^\s*(exit|quit)\(\)\s*$/.test(line)) return leave()
      block.push(line)
      const more = await evaluate(lab, process, block.join('\n'))
      if (!more) block.length = 0
      if (!lab.runs(process)) leave()
    }

    async function shellLine(line: string): Promise<void> {
      variables = await runCommandLine(line, variables, lab, session)
    }

    return {
      lines: [],
      prompt: PROMPT,
      busy: false,
      history: settings.getState().typed,

      async enter(line) {
        if (get().busy) return
        say('entered', line, get().prompt)
        if (line.trim() === '' && (console === null || console.block.length === 0)) return
        if (line.trim() !== '' && get().history.at(-1) !== line) {
          set({ history: [...get().history, line].slice(-MAX_HISTORY) })
          settings.getState().setTyped(get().history)
        }
        set({ busy: true })
        try {
          await (console === null ? shellLine(line) : pythonLine(line))
        } catch (error) {
          if (error instanceof Failure) say('error', error.message)
          else if (error instanceof Interrupted) say('note', error.message)
          else throw error
          if (console !== null) console.block = []
          if (console !== null && !lab.runs(console.process)) leave()
        } finally {
          set({ busy: false, prompt: promptOf() })
        }
      },

      async enterInstead(line) {
        while (get().busy) {
          lab.interrupt()
          await idle()
        }
        leave()
        await get().enter(line)
      },

      interrupt() {
        lab.interrupt()
        if (console !== null && !get().busy) {
          console.block = []
          say('entered', '^C', get().prompt)
          set({ prompt: promptOf() })
        }
      },
      leave,
      complete: (line) => (console === null ? completeCommandLine(line, lab) : { line, choices: [] }),
    }
  })
}
