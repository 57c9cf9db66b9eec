import { applyEdits, computeFileEdits, isSameContent, getFileText } from '../../../../contract/files.ts'
import type { FileContent, FileEdits, Files } from '../../../../contract/files.ts'
import { mergeText } from '../../../shared/stores/merge-text.ts'

const COPY = '.other-browser'
/** Returns the path of the file that a conflict copy belongs to. Any other path is returned as it is. */
export const stripConflictSuffix = (path: string): string => path.replace(/(\.other-browser\d*)+$/, '')

/**
 * Merges edits that two browsers have made independently. Where both have changed the same lines, this browser's file
 * stays, and the other's is added beside it; `copies` lists those. `start` is null if the two have different variants
 * of the lesson, whose files must not be mixed.
 */
export function mergeWork(
  start: Files | null,
  mine: FileEdits,
  theirs: FileEdits,
): { edits: FileEdits; copies: string[] } {
  const edits = new Map(Object.entries(mine))
  const copies: string[] = []
  for (const [path, other] of Object.entries(theirs)) {
    const own = edits.get(path)
    if (isSameContent(own, other)) continue
    const merged = start === null ? undefined : mergeFile(getFileText(start, path), own, other)
    if (merged !== undefined) edits.set(path, merged)
    else if (other !== null) {
      let copy = path + COPY
      for (let n = 2; edits.has(copy) && !isSameContent(edits.get(copy), other); n++) copy = path + COPY + n
      edits.set(copy, other)
      copies.push(copy)
    }
  }
  return { edits: Object.fromEntries(edits), copies }
}

/** The same for two browsers that have both had the edits `common`. Only what they changed since then can conflict. */
export function mergeWorkSince(start: Files, common: FileEdits, mine: FileEdits, theirs: FileEdits) {
  const base = applyEdits(start, common)
  const since = (edits: FileEdits): FileEdits => computeFileEdits(base, applyEdits(start, edits))
  const { edits, copies } = mergeWork(base, since(mine), since(theirs))
  return { edits: computeFileEdits(start, applyEdits(base, edits)), copies }
}

type Edit = FileContent | null

/** Returns undefined if the two edits conflict. */
function mergeFile(base: string | undefined, own: Edit | undefined, other: Edit): Edit | undefined {
  if (own === undefined) return other
  if (base === undefined || typeof own !== 'string' || typeof other !== 'string') return undefined
  return mergeText(base, own, other) ?? undefined
}
