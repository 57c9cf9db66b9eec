import { getFileText, type Files } from '../../contract/files.ts'
import type { Hunk } from '../../contract/sitting.ts'

/** A change does not fit the files to which it is applied. */
export class PatchError extends Error {
  readonly hunk: Hunk

  constructor(hunk: Hunk, why: string) {
    super(`${hunk.path} ${why}`)
    this.hunk = hunk
  }
}

/**
 * Applies changes in order. Each is found by its lines, not by their numbers, so that several diffs can change one
 * file.
 */
export function applyHunks(files: Readonly<Files>, hunks: readonly Hunk[]): Files {
  const result = { ...files }
  for (const hunk of hunks) {
    if (hunk.after === null) delete result[hunk.path]
    else
      result[hunk.path] =
        hunk.before === null ? hunk.after : replaced(getFileText(result, hunk.path), hunk, hunk.before, hunk.after)
  }
  return result
}

function replaced(text: string | undefined, hunk: Hunk, before: string, after: string): string {
  if (text === undefined) throw new PatchError(hunk, 'does not exist')
  // With a line end in front of both, only whole lines match.
  const lines = `\n${text}`
  const at = lines.indexOf(`\n${before}`)
  const first = JSON.stringify(
    before
      .split('\n')
      .find((line) => line.trim() !== '')
      ?.trim() ?? '',
  )
  if (at < 0) throw new PatchError(hunk, `does not have the lines that begin with ${first}`)
  if (lines.includes(`\n${before}`, at + 1))
    throw new PatchError(hunk, `has the lines that begin with ${first} more than once`)
  return text.slice(0, at) + after + text.slice(at + before.length)
}

export const reverseHunks = (hunks: readonly Hunk[]): Hunk[] =>
  hunks.toReversed().map(({ path, before, after }) => ({ path, before: after, after: before }))

/** A change as the lines of a diff. The lines with which both sides begin and end have no sign. */
export function hunkText({ before, after }: Hunk): string {
  const [old, now] = [before, after].map((text) => text?.split('\n').slice(0, -1) ?? []) as [string[], string[]]
  const most = Math.min(old.length, now.length)
  let [head, tail] = [0, 0]
  while (head < most && old[head] === now[head]) head++
  while (head + tail < most && old.at(-1 - tail) === now.at(-1 - tail)) tail++
  const signed = (sign: string, lines: string[]): string[] => lines.map((line) => `${sign}${line}`)
  return [
    ...signed(' ', old.slice(0, head)),
    ...signed('-', old.slice(head, old.length - tail)),
    ...signed('+', now.slice(head, now.length - tail)),
    ...signed(' ', old.slice(old.length - tail)),
  ].join('\n')
}
