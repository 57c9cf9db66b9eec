import { isSameContent, type FileContent } from '../../../shared/stores/contract.ts'
import type { Draft, Splice, Step } from '../../../shared/stores/storage/types.ts'

/**
 * Returns the difference between two drafts. It is only as long as the change, because the journal is written on every
 * keystroke.
 */
export function diffDrafts(before: Draft, after: Draft): Step {
  const known = (path: string): FileContent | null | undefined =>
    Object.hasOwn(before.edits, path) ? before.edits[path] : undefined
  const changed = Object.entries(after.edits).filter(
    ([path, file]) => known(path) === undefined || !isSameContent(known(path), file),
  )
  const splices: Splice[] = []
  const whole = changed.filter(([path, file]) => {
    const was = known(path)
    if (typeof was !== 'string' || typeof file !== 'string') return true
    splices.push({ path, ...spliceBetween(was, file) })
    return false
  })
  return {
    follows: before.version,
    by: before.tab,
    tab: after.tab,
    edits: Object.fromEntries(whole),
    splices,
    back: Object.keys(before.edits).filter((path) => !Object.hasOwn(after.edits, path)),
    open: after.open,
    active: after.active,
  }
}

export const hasSameEdits = (a: Draft['edits'], b: Draft['edits']): boolean =>
  Object.keys({ ...a, ...b }).every((path) => isSameContent(a[path], b[path]))

/** Applies the steps that follow a draft, one after another. Returns the same draft if there are none. */
export function applyJournalSteps(draft: Draft, steps: readonly Step[]): Draft {
  return steps.reduce(
    (now, step) => (step.follows === now.version && step.by === now.tab ? after(now, step) : now),
    draft,
  )
}

function after(draft: Draft, { tab, edits, splices, back, open, active }: Step): Draft {
  const files = new Map(Object.entries({ ...draft.edits, ...edits }))
  for (const path of back) files.delete(path)
  for (const { path, at, drop, text } of splices) {
    const was = files.get(path)
    if (typeof was === 'string') files.set(path, was.slice(0, at) + text + was.slice(at + drop))
  }
  return { ...draft, version: draft.version + 1, tab, edits: Object.fromEntries(files), open, active }
}

function spliceBetween(before: string, after: string): Omit<Splice, 'path'> {
  const most = Math.min(before.length, after.length)
  const start = commonLength(most, (from, to) => before.slice(from, to) === after.slice(from, to))
  const end = commonLength(
    most - start,
    (from, to) =>
      before.slice(before.length - to, before.length - from) === after.slice(after.length - to, after.length - from),
  )
  return { at: start, drop: before.length - start - end, text: after.slice(start, after.length - end) }
}

/**
 * Counts the characters that two texts share at one end. It compares large pieces first, which engines do quickly, and
 * then smaller and smaller ones.
 */
function commonLength(most: number, isCommon: (from: number, to: number) => boolean): number {
  let length = 0
  for (let step = 65_536; step >= 1; step /= 2)
    while (length + step <= most && isCommon(length, length + step)) length += step
  return length
}
