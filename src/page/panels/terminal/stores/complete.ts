import { COMMANDS } from './commands.ts'
import type { LabAccess } from './lab-access.ts'
import type { Completion } from '../../../lab/stores/terminal-state.ts'

/** Completes the last word of a line: a command's name, or an argument of the command. */
export function completeCommandLine(line: string, lab: LabAccess): Completion {
  const start = line.lastIndexOf(' ') + 1
  const typed = line.slice(start)
  const [first, ...before] = line.slice(0, start).trim().split(/\s+/)
  const words =
    start === 0
      ? COMMANDS.map(({ name }) => name)
      : (COMMANDS.find(({ name }) => name === first)?.words(lab, before) ?? [])
  const choices = [...new Set(words)].filter((word) => word.startsWith(typed))
  if (choices.length === 0) return { line, choices: [] }
  const common = choices.reduce(commonStart)
  const whole = choices.length === 1 && !common.endsWith('/') ? `${common} ` : common
  return { line: line.slice(0, start) + whole, choices: choices.length === 1 ? [] : choices }
}

function commonStart(a: string, b: string): string {
  let i = 0
  while (i < a.length && a[i] === b[i]) i++
  return a.slice(0, i)
}
