import type { Command } from '../../shared/command.ts'

/**
 * [U57] Returns the commands that contain every typed word, in any order: "reset file" and "file reset" find the same.
 * A file comes before the commands that match only because they name it, such as "Delete main.py".
 */
export function rankCommands(
  commands: readonly Command[],
  input: string,
  contains: (text: string, word: string) => boolean,
): Command[] {
  const typed = input.trim()
  const matches = (text: string) => typed.split(/\s+/).every((word) => contains(text, word))
  const files = new Set(commands.filter(({ id }) => id.startsWith('open:')).map(({ title }) => title))
  const rankOf = ({ title, group }: Command): number => {
    if (files.has(title)) return `/${title}`.endsWith(`/${typed}`) ? 0 : 2
    const own = title.split(' ').filter((word) => !files.has(word.replace('…', '')))
    return matches(`${own.join(' ')} ${group}`) ? 1 : 3
  }
  const found = commands.filter(({ title, group }) => matches(`${title} ${group}`))
  return typed === '' ? found : found.toSorted((one, other) => rankOf(one) - rankOf(other))
}
