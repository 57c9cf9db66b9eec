import { useCallback } from 'react'
import { resolveWorkspacePath, useLessonStores, withPods } from '../../lab/index.ts'

/** A reference in a text to a line of one of the learner's files, and its position in the text. */
export interface CodeReference {
  path: string
  line: number
  from: number
  to: number
}

/** The forms of Python's tracebacks and of most other tools. */
const PLACES = [/File "([^"\n]+)", line (\d+)/g, /([\w./-]+\.(?:py|ya?ml|toml|json|txt)):(\d+)/g]

/**
 * Finds the references in a text. `find` returns the workspace's path for a file name in the text; undefined for a file
 * of a library.
 */
export function findCodeReferences(text: string, find: (file: string) => string | undefined): CodeReference[] {
  return PLACES.flatMap((pattern) => [...text.matchAll(pattern)])
    .flatMap((match) => {
      const path = find(match[1]!)
      const [from, to] = [match.index, match.index + match[0].length]
      // Checks put names in backticks, so include these.
      const quotes = text[from - 1] === '`' && text[to] === '`' ? 1 : 0
      return path === undefined ? [] : [{ path, line: Number(match[2]), from: from - quotes, to: to + quotes }]
    })
    .sort((a, b) => a.from - b.from)
}

/** Returns a function that finds references in a process's output, or, without a process, in the message of a check. */
export function useCodeReferences(): (text: string, process?: string) => CodeReference[] {
  const { workspace, run } = useLessonStores()
  return useCallback(
    (text, process = '') => {
      const { lab, events } = run.getState()
      return findCodeReferences(text, (file) =>
        resolveWorkspacePath(process, file, workspace.getState().files, withPods(lab, events)),
      )
    },
    [workspace, run],
  )
}
