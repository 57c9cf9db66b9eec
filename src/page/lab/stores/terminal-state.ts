import type { StoreApi } from 'zustand/vanilla'
/** The kind of a line in the terminal. A `table` is output whose lines must not wrap. */
export type Tone = 'entered' | 'out' | 'table' | 'error' | 'note'

export interface Completion {
  /** The line, completed as far as it is unambiguous. */
  line: string
  /** The candidates, if there are several. */
  choices: string[]
}

export interface TerminalLine {
  id: number
  tone: Tone
  prompt: string
  text: string
}

export interface TerminalState {
  lines: readonly TerminalLine[]
  prompt: string
  /** A command is waiting for the lab. */
  busy: boolean
  /** Commands typed in any lesson, the latest last. */
  history: readonly string[]
  enter(line: string): Promise<void>
  /** Enters a command of the shell, after ending whatever waits, and leaving a console. */
  enterInstead(line: string): Promise<void>
  /** Ctrl+C: stops waiting, and drops an unfinished block of Python. */
  interrupt(): void
  /** Ctrl+D: leaves a console. */
  leave(): void
  complete(line: string): Completion
}

export type TerminalStore = StoreApi<TerminalState>
